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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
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
                  because: the request that makes the object requires it
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: collection.matched
          because: its elements have a key, by which they are found in answers of another order
        - rule: mapping.attribute
          because: the mapping says so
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
                  because: the request that makes the object requires it
              title:
                wire: title
                kind: string
                presence: optional
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.nullable
                  because: requests may have it, and null stands for nothing
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          keyed_by: port
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: collection.extension_key
          because: a vendor extension says what tells its elements apart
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
                equality: exact
                reasons:
                - rule: presence.optional_in_answer
                  because: requests may have it, and answers show what the server chose otherwise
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
                  because: the request that makes the object requires it
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          matched_by: name
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: collection.matched
          because: its elements have a key, by which they are found in answers of another order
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
                  because: no request takes it
                - rule: plan.volatile
                  because: a change of the object may change it too
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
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
                  because: the request that makes the object requires it
              name:
                wire: name
                kind: string
                presence: optional
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.nullable
                  because: requests may have it, and null stands for nothing
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
                  because: the request that makes the object requires it
              level:
                wire: level
                kind: integer
                presence: optional_computed
                plan: keeps_prior_value
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.optional_in_answer
                  because: requests may have it, and answers show what the server chose otherwise
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          keyed_by: key
        validators:
        - unique
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: collection.computed_members
          because: it has no duplicates, but the API completes its elements, which a set does not allow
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
      because: '`POST /lamps` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /lamps/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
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
      because: neither a status code nor a state calls for a wait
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
      because: it reads what the resource reads
