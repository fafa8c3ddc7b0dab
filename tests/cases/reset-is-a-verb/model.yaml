name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_limits:
    at: /gardens/{gardenId}/limits
    attributes:
      beds:
        wire: beds
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      garden_id:
        wire: gardenId
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{gardenId}`
      visitors:
        wire: visitors
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: PATCH
        path: /gardens/{gardenId}/limits
        path_parameters:
          gardenId: garden_id
        body: by_method
      read:
        method: GET
        path: /gardens/{gardenId}/limits
        path_parameters:
          gardenId: garden_id
        body: by_method
      update:
        method: PATCH
        path: /gardens/{gardenId}/limits
        path_parameters:
          gardenId: garden_id
        body: by_method
    import:
    - garden_id
    on_destroy: forget
    schema_version: 0
    doubts:
    - rule: delete.none
      because: no operation deletes it
      confidence: medium
      alternatives:
      - 'on_destroy: forget'
    reasons:
    - rule: singleton
      because: one object is read and written at a fixed path
    - rule: create.singleton
      because: '`PATCH /gardens/{gardenId}/limits` scores 5: PATCH on the singleton (5)'
    - rule: read.singleton
      because: '`GET /gardens/{gardenId}/limits` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PATCH /gardens/{gardenId}/limits` scores 5: PATCH on the singleton (5)'
    - rule: name.noun
      because: '`limits` is the last noun of its path'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`garden_id` fills `{gardenId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_limits:
    lookup: one
    arguments:
      garden_id:
        wire: gardenId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_limits
    read:
      method: GET
      path: /gardens/{gardenId}/limits
      path_parameters:
        gardenId: garden_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: POST /gardens/{gardenId}/limits:reset
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
