name: ferrytravel
registry: acme/ferrytravel
version: 0.1.0
title: Ferry Travel API
endpoint:
  default: https://api.example.com
  environment: FERRYTRAVEL_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: FERRYTRAVEL_TOKEN
resources:
  ferrytravel_ferry:
    at: /ferries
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
        path: /ferries
        body: by_method
      read:
        method: GET
        path: /ferries/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /ferries/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /ferries/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ferries/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ferries` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /ferries/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ferries/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /ferries/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /ferries/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`ferry` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  ferrytravel_ferry:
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
    attributes: ferrytravel_ferry
    read:
      method: GET
      path: /ferries/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
