name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_check:
    at: /checks
    attributes:
      id:
        wire: id
        kind: integer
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
          because: '`{checkId}` of the path is filled from it'
      limit:
        wire: limit
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - form: int64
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
      ratio:
        wire: ratio
        kind: number
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
    operations:
      create:
        method: POST
        path: /checks
        body: by_method
      read:
        method: GET
        path: /checks/{checkId}
        path_parameters:
          checkId: id
        body: by_method
      update:
        method: PUT
        path: /checks/{checkId}
        path_parameters:
          checkId: id
        body: by_method
      delete:
        method: DELETE
        path: /checks/{checkId}
        path_parameters:
          checkId: id
        body: by_method
      list:
        method: GET
        path: /checks
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/checks/{checkId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /checks` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /checks/{checkId}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /checks/{checkId}` scores 10: GET on the item (10); runner-up `GET /checks` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /checks/{checkId}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /checks/{checkId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /checks` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`check` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{checkId}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /checks` tell which objects they are
data_sources:
  faults_check:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: faults_check
    read:
      method: GET
      path: /checks/{checkId}
      path_parameters:
        checkId: id
      body: by_method
    search:
      list:
        method: GET
        path: /checks
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
    - rule: data_source.search.name
      because: '`GET /checks` shows the `name` of all objects'
  faults_checks:
    lookup:
      many: checks
    arguments: {}
    attributes:
      id:
        wire: id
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
      limit:
        wire: limit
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
      ratio:
        wire: ratio
        kind: number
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
      path: /checks
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
