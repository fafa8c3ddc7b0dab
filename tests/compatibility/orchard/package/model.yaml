# Written by `gen install`. Do not edit. CRC-32: 979a75f1
format_version: 2
mapping_version: 3
name: orchard
registry: example.com/test/orchard
version: 0.1.0
title: Orchard
endpoint:
  default: ''
  environment: ORCHARD_ENDPOINT
resources:
  orchard_ladder:
    at: /CreateLadder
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
        - rule: identity.key
          because: '`id` fills `id` in the query of `GET /GetLadder`'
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
      rungs:
        wire: rungs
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
        method: POST
        path: /CreateLadder
        body: by_method
      read:
        method: GET
        path: /GetLadder
        query:
          id:
            attribute: id
        body: by_method
      update:
        method: POST
        path: /UpdateLadder
        query:
          id:
            attribute: id
        body: by_method
        always:
        - id
      delete:
        method: POST
        path: /DeleteLadder
        query:
          id:
            attribute: id
        body: none
    import:
    - id
    on_destroy: delete
    schema_version: 1
    state:
      upgrades:
      - version: 1
        derived:
        - to_integer: rungs
    reasons:
    - rule: create.evidence
      because: '`POST /CreateLadder` creates the `ladder` and yields the `id` that its other operations need'
    - rule: read.evidence
      because: '`GET /GetLadder` scores 17: same collection (10), named for this step (+1), has the same response as the create (+2), GET (+1), has the keys of a delete (+3)'
    - rule: delete.evidence
      because: '`POST /DeleteLadder` scores 11: same collection (10), named for this step (+1)'
    - rule: update.evidence
      because: '`POST /UpdateLadder` scores 12: same collection (10), named for this step (+1), accepts 2 of the create''s 3 fields (+1)'
    - rule: name.noun
      because: '`ladder` is the last noun of its path'
    - rule: identity.key
      because: '`id` fills `id` in the query of `GET /GetLadder`'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  orchard_tree:
    at: /trees
    attributes:
      height:
        wire: height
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
        - rule: mapping.attribute
          because: the mapping sets `clear`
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
      note:
        wire: note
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
      password:
        wire: password
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: sensitive.name
          because: its name suggests a secret
        - rule: mapping.attribute
          because: the mapping sets `replace`
      soil:
        wire: soil
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `replace`
    operations:
      create:
        method: POST
        path: /trees
        body: by_method
      read:
        method: GET
        path: /trees/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /trees/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /trees/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /trees
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/trees/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /trees` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /trees/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /trees/{id}` scores 10: GET on the item (10); runner-up `GET /trees` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /trees/{id}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /trees/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /trees` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`tree` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /trees` contain the ids of their objects
    - rule: refresh.mapping
      because: 'the mapping has `refresh: list`'
data_sources:
  orchard_ladder:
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
    attributes: orchard_ladder
    read:
      method: GET
      path: /GetLadder
      query:
        id:
          attribute: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  orchard_tree:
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
    attributes: orchard_tree
    read:
      method: GET
      path: /trees/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /trees
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /trees` returns the `name` of all objects'
  orchard_trees:
    lookup:
      many: trees
    arguments: {}
    attributes:
      height:
        wire: height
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
        - rule: mapping.attribute
          because: the mapping sets `clear`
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
      note:
        wire: note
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
      password:
        wire: password
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.name
          because: its name suggests a secret
        - rule: mapping.attribute
          because: the mapping sets `replace`
      soil:
        wire: soil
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
      path: /trees
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
docs: false
