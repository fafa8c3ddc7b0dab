# Written by `gen install`. Commit it, and do not edit it.
# Version 0.0.1599316, by gen 0.1.6 (e32892564ac1), CRC-32 9e5a5f5c
format_version: 2
mapping_version: 5
name: brewery
registry: example.com/test/brewery
version: 0.1.0
title: Brewery
endpoint:
  default: https://brewery.invalid
  environment: BREWERY_ENDPOINT
resources:
  brewery_tank:
    at: /tanks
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
      label:
        wire: label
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
        - rule: mapping.attribute
          because: the mapping sets `to`
        - rule: mapping.expression
          because: 'to: gsub("\\W"; "-")'
      level:
        wire: level
        kind: string
        presence: optional_computed
        plan: changes_on_update
        sent: never
        returned: always
        equality: exact
        validators:
        - one_of:
          - full
          - empty
        reasons:
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: mapping.then
          because: '`POST /tanks/{id}/fill` sets it to full'
        - rule: mapping.then
          because: '`POST /tanks/{id}/drain` sets it to empty'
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
      rest:
        wire: rest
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
          because: the mapping sets `from`, `to`
        - rule: mapping.expression
          because: 'from: . / 60 | floor'
        - rule: mapping.expression
          because: 'to: . * 60'
      valves:
        wire: valves
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.schema
          because: the mapping's `type` replaces the document's schema
        - rule: mapping.attribute
          because: the mapping sets `from`, `to`, `type`
        - rule: mapping.expression
          because: 'from: map(.name | select(. != "safety"))'
        - rule: mapping.expression
          because: 'to: map({name: .})'
    operations:
      create:
        method: POST
        path: /tanks
        body: by_method
      read:
        method: GET
        path: /tanks/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /tanks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /tanks/{id}
        path_parameters:
          id: id
        body: by_method
      then:
      - when: either
        call:
          method: POST
          path: /tanks/{id}/fill
          path_parameters:
            id: id
          body: none
      - when: either
        call:
          method: POST
          path: /tanks/{id}/drain
          path_parameters:
            id: id
          body: none
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/tanks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /tanks` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /tanks/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /tanks/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /tanks/{id}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /tanks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tank` is the last noun of its path'
    - rule: mapping.sets
      because: '{"then":0,"sets":{"level":{"to":"full"}}}'
    - rule: mapping.sets
      because: '{"then":1,"sets":{"level":{"to":"empty"}}}'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`then` is `c20a3c04`'
data_sources:
  brewery_tank:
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
    attributes: brewery_tank
    read:
      method: GET
      path: /tanks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
docs: false
