name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_engine:
    at: /engines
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
      origin:
        wire: origin
        kind:
          object:
            access:
              wire: access
              kind:
                object:
                  required:
                    wire: required
                    kind: boolean
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
                  team:
                    wire: team
                    kind: string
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
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            timeout:
              wire: timeout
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
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      startup_ms:
        wire: startup_ms
        kind: integer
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
    operations:
      create:
        method: POST
        path: /engines
        body: by_method
      read:
        method: GET
        path: /engines/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /engines/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /engines/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /engines
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/engines/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /engines` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /engines/{id}` scores 10: GET on the item (10); runner-up `GET /engines` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /engines/{id}` scores 9: PATCH on the item with 4 of the create''s 4 fields (9)'
    - rule: delete.item
      because: '`DELETE /engines/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /engines` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`engine` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /engines` tell which objects they are
data_sources:
  faults_engine:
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
    attributes: faults_engine
    read:
      method: GET
      path: /engines/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /engines
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
    - rule: data_source.search.name
      because: '`GET /engines` shows the `name` of all objects'
  faults_engines:
    lookup:
      many: engines
    arguments: {}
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
      origin:
        wire: origin
        kind:
          object:
            access:
              wire: access
              kind:
                object:
                  required:
                    wire: required
                    kind: boolean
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
                  team:
                    wire: team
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
            timeout:
              wire: timeout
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
      startup_ms:
        wire: startup_ms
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
    read:
      method: GET
      path: /engines
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
