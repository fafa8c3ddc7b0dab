name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_widget:
    at: /widgets
    attributes:
      id:
        wire: id
        kind: number
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{key}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        handling:
          maybe_returned: true
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: returned.maybe
          because: the read's response is not described, so it may or may not have it
      uuid:
        wire: uuid
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        handling:
          maybe_returned: true
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: returned.maybe
          because: the read's response is not described, so it may or may not have it
    operations:
      create:
        method: POST
        path: /widgets
        body: by_method
      read:
        method: GET
        path: /widgets/{key}
        path_parameters:
          key: id
        body: by_method
      update:
        method: PUT
        path: /widgets/{key}
        path_parameters:
          key: id
        body: by_method
      delete:
        method: DELETE
        path: /widgets/{key}
        path_parameters:
          key: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{key}`, so `id` fills it
      confidence: medium
      alternatives:
      - 'id: id'
      - 'id: name'
      - 'id: uuid'
    reasons:
    - rule: group.item
      because: '`/widgets/{key}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /widgets` scores 10: POST on the collection (10); runner-up `PUT /widgets/{key}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /widgets/{key}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /widgets/{key}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /widgets/{key}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: identity.candidates
      because: '`id` is assigned by the server; runner-up `uuid` is an optional argument, but does not fit the parameter; runner-up `name` is a required argument, but does not fit the parameter'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{key}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_widget:
    lookup: one
    arguments:
      id:
        wire: id
        kind: number
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_widget
    read:
      method: GET
      path: /widgets/{key}
      path_parameters:
        key: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
