name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_picker:
    at: /pickers
    attributes:
      id:
        wire: id
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{picker_id}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
      key:
        wire: key
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      variable:
        wire: variable
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
    operations:
      create:
        method: POST
        path: /pickers
        body: by_method
      read:
        method: GET
        path: /pickers
        body: by_method
        among:
          id: id
      update:
        method: PUT
        path: /pickers/{picker_id}
        path_parameters:
          picker_id: id
        body: by_method
      delete:
        method: DELETE
        path: /pickers/{picker_id}
        path_parameters:
          picker_id: id
        body: by_method
      list:
        method: GET
        path: /pickers
        body: by_method
    import:
    - id
    on_destroy: delete
    find:
      method: GET
      path: /pickers
      body: by_method
      among:
        key: key
    schema_version: 0
    doubts:
    - rule: create.paired
      because: only their schemas join `POST /pickers` and its other operations
      confidence: medium
      alternatives:
      - 'create: POST /pickers'
    - rule: read.list
      because: it counts as deleted whenever `GET /pickers` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /pickers"}'
    reasons:
    - rule: group.item
      because: '`/pickers/{picker_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pickers` scores 10: POST on the collection (10); runner-up `PUT /pickers/{picker_id}` scores 8: PUT on the item (8)'
    - rule: update.covers_create
      because: '`PUT /pickers/{picker_id}` scores 8: PUT on the item with 3 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /pickers/{picker_id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /pickers` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`picker` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"call":"POST /pickers"},"delete":{"call":"DELETE /pickers/{id}"},"find":{"list":"GET /pickers","where":{"key":"key"}},"read":{"list":"GET /pickers","where":{"id":"id"}},"update":{"call":"PUT /pickers/{id}"}}'
    - rule: read.list
      because: no operation reads a single object, and `GET /pickers` lists all of them
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{picker_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /pickers` contain the ids of their objects
data_sources:
  acme_picker:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes:
      id:
        wire: id
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      key:
        wire: key
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      name:
        wire: name
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      variable:
        wire: variable
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
    read:
      method: GET
      path: /pickers
      body: by_method
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /pickers` returns the `name` of all objects'
  acme_pickers:
    lookup:
      many: pickers
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      key:
        wire: key
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      name:
        wire: name
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      variable:
        wire: variable
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
    read:
      method: GET
      path: /pickers
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
