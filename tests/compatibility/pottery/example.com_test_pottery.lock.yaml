# Written by `gen install`. Commit it, and do not edit it.
# Version 0.0.1954435, by gen 0.1.8 (7ec305968197), CRC-32 9068009d
format_version: 4
gen_version: 0.1.8
mapping_version: 7
name: pottery
registry: example.com/test/pottery
version: 0.1.0
title: Pottery
endpoint:
  default: https://pottery.invalid
  environment: POTTERY_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: POTTERY_TOKEN
connection:
  extra_headers:
    attribute: headers
    environment: POTTERY_HEADERS
extensions:
  fallback_credentials: true
  safeguards:
    '*':
    - empty_lists
    - duplicates
    - renewed_secrets
    - unmanaged_values
    - existing_objects
    - absence
    - known_outcomes
resources:
  pottery_glaze:
    at: /glazes
    attributes:
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        description: The colour after firing.
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `description`
      cone:
        wire: cone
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
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: mapping.attribute
          because: the mapping sets `replace`
    operations:
      create:
        method: POST
        path: /glazes
        body: by_method
      read:
        method: GET
        path: /glazes/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /glazes/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /glazes/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /glazes
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/glazes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /glazes` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /glazes/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /glazes/{id}` scores 10: GET on the item (10); runner-up `GET /glazes` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /glazes/{id}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /glazes/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /glazes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`glaze` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /glazes` contain the ids of their objects
  pottery_kiln:
    at: /kilns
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
      password:
        wire: password
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.format
          because: the document marks it as a password
    operations:
      create:
        method: POST
        path: /kilns
        body: by_method
      read:
        method: GET
        path: /kilns/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /kilns/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /kilns/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    waiting:
      waits:
      - after:
        - create
        - update
        sign:
          path: /jobs/{job_id}
        field: state
        done:
        - done
        fail:
        - failed
        result: kiln_id
        every: 100
      timeouts:
        create: 3
        read: 1200
        update: 3
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/kilns/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /kilns` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /kilns/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /kilns/{id}` scores 9: PATCH on the item with 3 of the create''s 3 fields (9)'
    - rule: delete.item
      because: '`DELETE /kilns/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`kiln` is the last noun of its path'
    - rule: identity.task
      because: the create's task has the id at `kiln_id`
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.mapping
      because: the mapping sets `wait`
    - rule: lock.entry
      because: '`timeouts` is `09ac0409`, `wait` is `a36bc5f2`'
data_sources:
  pottery_glaze:
    lookup: one
    arguments:
      id:
        wire: id
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - name
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: pottery_glaze
    read:
      method: GET
      path: /glazes/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /glazes
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /glazes` returns the `name` of all objects'
  pottery_glazes:
    lookup:
      many: glazes
    arguments: {}
    attributes:
      colour:
        wire: colour
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: The colour after firing.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: mapping.attribute
          because: the mapping sets `description`
      cone:
        wire: cone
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
        - rule: mapping.attribute
          because: the mapping sets `replace`
    read:
      method: GET
      path: /glazes
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  pottery_kiln:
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
    attributes: pottery_kiln
    read:
      method: GET
      path: /kilns/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
docs: false
skipped:
- subject: GET /jobs/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
