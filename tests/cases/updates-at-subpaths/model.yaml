name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_boat:
    at: /boats
    attributes:
      berth:
        wire: berth
        kind: integer
        presence: required
        plan: as_configured
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.in_place
          because: '`POST /boats/{name}/berth` changes it'
      colour:
        wire: colour
        kind: string
        presence: required
        plan: as_configured
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.in_place
          because: '`PUT /boats/{name}/colour` changes it'
      keel:
        wire: keel
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{name}`
        - rule: replace.in_place
          because: '`POST /boats/{name}/rename` renames the object'
    operations:
      create:
        method: POST
        path: /boats
        body: by_method
      read:
        method: GET
        path: /boats/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /boats/{name}
        path_parameters:
          name: name
        body: by_method
      then:
      - when: update
        call:
          method: POST
          path: /boats/{name}/berth
          path_parameters:
            name: name
          body:
            fixed: '{"value":"{berth}"}'
      - when: update
        call:
          method: PUT
          path: /boats/{name}/colour
          path_parameters:
            name: name
          body:
            fixed: '{"colour":"{colour}"}'
      - when: update
        call:
          method: POST
          path: /boats/{name}/rename
          path_parameters:
            name: name
          body:
            fixed: '{"new_name":"{name}"}'
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/boats/{name}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /boats` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /boats/{name}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /boats/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`boat` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_dock:
    at: /docks
    attributes:
      depth:
        wire: depth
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
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: identity.path_parameter
          because: it fills the path parameter `{name}`
        - rule: replace.in_place
          because: the update renames the object by `new_name`
    operations:
      create:
        method: POST
        path: /docks
        body: by_method
      read:
        method: GET
        path: /docks/{name}
        path_parameters:
          name: name
        body: by_method
      update:
        method: PATCH
        path: /docks/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /docks/{name}
        path_parameters:
          name: name
        body: by_method
      then:
      - when: update
        call:
          method: PATCH
          path: /docks/{name}
          path_parameters:
            name: name
          body:
            fixed: '{"new_name":"{name}"}'
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/docks/{name}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /docks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /docks/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /docks/{name}` scores 9: PATCH on the item with 1 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /docks/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`dock` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_boat:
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
    attributes: acme_boat
    read:
      method: GET
      path: /boats/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_dock:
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
    attributes: acme_dock
    read:
      method: GET
      path: /docks/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: POST /boats/{name}/keel
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
