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
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{checkId}`
      limit:
        wire: limit
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - form: int64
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
      ratio:
        wire: ratio
        kind: number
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
      because: '`POST /checks` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /checks/{checkId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /checks` contain the ids of their objects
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
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /checks` returns the `name` of all objects'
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
    read:
      method: GET
      path: /checks
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
