name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_shelf:
    at: /shelves
    attributes:
      code:
        wire: code
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: identity.path_parameter
          because: it fills the path parameter `{code}`
      rank:
        wire: rank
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
      title:
        wire: title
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
        path: /shelves
        body: by_method
      read:
        method: GET
        path: /shelves/{code}
        path_parameters:
          code: code
        body: by_method
      update:
        method: PATCH
        path: /shelves/{code}
        path_parameters:
          code: code
        body: by_method
      delete:
        method: DELETE
        path: /shelves/{code}
        path_parameters:
          code: code
        body: by_method
    import:
    - code
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/shelves/{code}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /shelves` scores 10: POST on the collection (10); runner-up `PUT /shelves/{code}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /shelves/{code}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /shelves/{code}` scores 9: PATCH on the item with 2 of the create''s 3 fields (9); runner-up `PUT /shelves/{code}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /shelves/{code}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shelf` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`code` fills `{code}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_shelf:
    lookup: one
    arguments:
      code:
        wire: code
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: acme_shelf
    read:
      method: GET
      path: /shelves/{code}
      path_parameters:
        code: code
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: PUT /shelves/{code}
  reason: the resource is updated by `PATCH /shelves/{code}` instead
