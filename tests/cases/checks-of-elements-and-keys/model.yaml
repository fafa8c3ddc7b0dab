name: desk
registry: acme/desk
version: 0.1.0
title: Desk
endpoint:
  default: ''
  environment: DESK_ENDPOINT
resources:
  desk_lamp:
    at: /lamps
    attributes:
      colours:
        wire: colours
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: unordered
        validators:
        - size_at_least: 1
        - length_at_most: 5
        - one_of:
          - red
          - green
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: collection.unordered
          because: its elements are enum values
      grid:
        wire: grid
        kind:
          list:
            list: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - at_most: '9'
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      heat:
        wire: heat
        kind: number
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - greater_than: '-1.5'
        - at_most: '9'
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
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
      labels:
        wire: labels
        kind:
          map: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - size_at_least: 1
        - size_at_most: 4
        - keys:
            length_at_most: 8
        - keys:
            pattern: ^[a-z]+$
        - length_at_least: 2
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      rank:
        wire: rank
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - at_least: '1'
        - at_most: '9'
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
    operations:
      create:
        method: POST
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /lamps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /lamps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  desk_lamp:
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
    attributes: desk_lamp
    read:
      method: GET
      path: /lamps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
