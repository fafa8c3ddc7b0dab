name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_rule:
    at: /rules
    attributes:
      colours:
        wire: colours
        kind:
          set: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.set
          because: the document forbids duplicates
      guests:
        wire: guests
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: unordered
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `order`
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
      policies:
        wire: policies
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
        reset: empty
        equality:
          keyed_by: key
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.matched
          because: its elements have a key, which matches them when a response reorders them
        - rule: mapping.attribute
          because: the mapping sets `order`
      stones:
        wire: stones
        kind:
          list:
            object:
              seal:
                wire: seal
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
              size:
                wire: size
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
        reset: empty
        equality: unordered
        validators:
        - unique
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.computed_members
          because: it has no duplicates, but its elements have computed values, which a set does not allow
    operations:
      create:
        method: POST
        path: /rules
        body: by_method
      read:
        method: GET
        path: /rules/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /rules/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /rules/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /rules
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/rules/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /rules` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /rules/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /rules/{id}` scores 10: GET on the item (10); runner-up `GET /rules` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /rules/{id}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /rules/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /rules` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`rule` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /rules` contain the ids of their objects
data_sources:
  faults_rule:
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
    attributes: faults_rule
    read:
      method: GET
      path: /rules/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /rules
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /rules` returns the `name` of all objects'
  faults_rules:
    lookup:
      many: rules
    arguments: {}
    attributes:
      colours:
        wire: colours
        kind:
          set: string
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
        - rule: collection.set
          because: the document forbids duplicates
      guests:
        wire: guests
        kind:
          list: string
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
          because: the mapping sets `order`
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
      policies:
        wire: policies
        kind:
          list:
            object:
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
              level:
                wire: level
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
          because: the mapping sets `order`
      stones:
        wire: stones
        kind:
          list:
            object:
              seal:
                wire: seal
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
              size:
                wire: size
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
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: collection.computed_members
          because: it has no duplicates, but its elements have computed values, which a set does not allow
    read:
      method: GET
      path: /rules
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
