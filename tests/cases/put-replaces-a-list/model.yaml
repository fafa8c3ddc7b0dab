name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_fence:
    at: /gardens/{gardenId}/fence
    attributes:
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
      rules:
        wire: rules
        kind:
          list:
            object:
              allowed:
                wire: allowed
                kind: boolean
                presence: optional_computed
                plan: keeps_prior_value
                sent: always
                returned: always
                reset: server
                equality: exact
                handling:
                  may_default_to_true: true
                  starts_null: true
                reasons:
                - rule: presence.optional_in_answer
                  because: it is optional in requests, and responses return the server's value if it is omitted
                - rule: removal.flag
                  because: removing it restores the server's default, or else false
                - rule: removal.may_default_to_true
                  because: its name suggests that the server turns it on by default
                - rule: plan.starts_null
                  because: it has its default unless it is configured, so new elements leave it out
              animal:
                wire: animal
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.imported_setting
          because: 'a setting that was never configured keeps its value; `rules: {optional: true}` clears it'
    operations:
      create:
        method: PUT
        path: /gardens/{gardenId}/fence
        path_parameters:
          gardenId: garden_id
        body: by_method
      read:
        method: GET
        path: /gardens/{gardenId}/fence
        path_parameters:
          gardenId: garden_id
        body: by_method
      update:
        method: PUT
        path: /gardens/{gardenId}/fence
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
      because: '`PUT /gardens/{gardenId}/fence` scores 8: PUT on the singleton (8)'
    - rule: read.singleton
      because: '`GET /gardens/{gardenId}/fence` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PUT /gardens/{gardenId}/fence` scores 8: PUT on the singleton (8)'
    - rule: name.noun
      because: '`fence` is the last noun of its path'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`garden_id` fills `{gardenId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_fence:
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
    attributes: garden_fence
    read:
      method: GET
      path: /gardens/{gardenId}/fence
      path_parameters:
        gardenId: garden_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
