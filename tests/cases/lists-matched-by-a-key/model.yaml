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
      kept:
        wire: kept
        kind:
          list:
            object:
              id:
                wire: id
                kind: integer
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: collection.matched
          because: its elements have a key, which matches them when a response reorders them
        - rule: mapping.attribute
          because: the mapping sets `order`
      ports:
        wire: ports
        kind:
          list:
            object:
              port:
                wire: port
                kind: integer
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
              title:
                wire: title
                kind: string
                presence: optional
                plan: as_configured
                sent: always
                returned: always
                reset: 'null'
                equality: exact
                reasons:
                - rule: presence.nullable
                  because: it is optional in requests, and null means unset
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          keyed_by: port
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: collection.extension_key
          because: a vendor extension specifies the key of its elements
      rules:
        wire: rules
        kind:
          list:
            object:
              level:
                wire: level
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
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          matched_by: name
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: collection.matched
          because: its elements have a key, which matches them when a response reorders them
      seen:
        wire: seen
        kind:
          list:
            object:
              name:
                wire: name
                kind: string
                presence: computed
                plan: changes_on_update
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.answer_only
                  because: no request accepts it
                - rule: plan.volatile
                  because: an update of the object may change it
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
      steps:
        wire: steps
        kind:
          list:
            object:
              action:
                wire: action
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
              name:
                wire: name
                kind: string
                presence: optional
                plan: as_configured
                sent: always
                returned: always
                reset: 'null'
                equality: exact
                reasons:
                - rule: presence.nullable
                  because: it is optional in requests, and null means unset
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      unique:
        wire: unique
        kind:
          list:
            object:
              key:
                wire: key
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
              level:
                wire: level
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
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          keyed_by: key
        validators:
        - unique
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: collection.computed_members
          because: it has no duplicates, but its elements have computed values, which a set does not allow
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
    - rule: lock.entry
      because: '`extensions` is `22865313`'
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
    - rule: lock.entry
      because: '`extensions` is `22865313`'
