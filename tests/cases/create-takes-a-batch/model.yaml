name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
    attributes:
      id:
        wire: id
        kind: string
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
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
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
        method: POST
        path: /beds
        body: by_method
        wraps: /items/0
        unwraps: /items/0
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 10: POST on the collection (10); runner-up `PUT /beds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `/items/0`
    - rule: create.unwrap
      because: the response is an envelope around `/items/0`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_bed:
    lookup: one
    arguments:
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
