name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_irrigation:
    at: /irrigation
    attributes:
      hour:
        wire: hour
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
      litres:
        wire: litres
        kind: integer
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
    operations:
      create:
        method: PATCH
        path: /irrigation
        body: by_method
        unwraps: /items/0
      read:
        method: GET
        path: /irrigation
        body: by_method
        unwraps: /items/0
      update:
        method: PATCH
        path: /irrigation
        body: by_method
        unwraps: /items/0
        always:
        - litres
    import: []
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
      because: '`PATCH /irrigation` scores 5: PATCH on the singleton (5)'
    - rule: read.singleton
      because: '`GET /irrigation` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PATCH /irrigation` scores 5: PATCH on the singleton (5)'
    - rule: name.noun
      because: '`irrigation` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"call":"PATCH /irrigation","unwrap":"/items/0"},"read":{"call":"GET /irrigation","unwrap":"/items/0"},"update":{"call":"PATCH /irrigation","unwrap":"/items/0"}}'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: create.unwrap
      because: the response is an envelope around `/items/0`
    - rule: read.unwrap
      because: the response is an envelope around `/items/0`
    - rule: update.unwrap
      because: the response is an envelope around `/items/0`
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_irrigation:
    lookup: one
    arguments: {}
    attributes: garden_irrigation
    read:
      method: GET
      path: /irrigation
      body: by_method
      unwraps: /items/0
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
