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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.set
          because: the document forbids duplicates
      guests:
        wire: guests
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: mapping.attribute
          because: the mapping says so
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality:
          keyed_by: key
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.matched
          because: its elements have a key, by which they are found in answers of another order
        - rule: mapping.attribute
          because: the mapping says so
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
                  because: no request takes it
                - rule: plan.volatile
                  because: a change of the object may change it too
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
                  because: the request that makes the object requires it
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        validators:
        - unique
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.computed_members
          because: it has no duplicates, but the API completes its elements, which a set does not allow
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
      because: '`POST /rules` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /rules/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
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
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /rules` tell which objects they are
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
      because: it reads what the resource reads
    - rule: data_source.search.name
      because: '`GET /rules` shows the `name` of all objects'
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: mapping.attribute
          because: the mapping says so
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
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
                  because: no request takes it
                - rule: plan.never_updated
                  because: nothing changes the object once it is there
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
                  because: no request takes it
                - rule: plan.never_updated
                  because: nothing changes the object once it is there
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: mapping.attribute
          because: the mapping says so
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
                  because: no request takes it
                - rule: plan.never_updated
                  because: nothing changes the object once it is there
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
                  because: no request takes it
                - rule: plan.never_updated
                  because: nothing changes the object once it is there
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: collection.computed_members
          because: it has no duplicates, but the API completes its elements, which a set does not allow
    read:
      method: GET
      path: /rules
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
