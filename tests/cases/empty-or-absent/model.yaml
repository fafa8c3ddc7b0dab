name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_shelf:
    at: /shelves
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
      labels:
        wire: labels
        kind:
          map: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
      spare:
        wire: spare
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      tags:
        wire: tags
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
    operations:
      create:
        method: POST
        path: /shelves
        body: by_method
      read:
        method: GET
        path: /shelves/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /shelves/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /shelves/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /shelves
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/shelves/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /shelves` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /shelves/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /shelves/{id}` scores 10: GET on the item (10); runner-up `GET /shelves` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /shelves/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /shelves/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /shelves` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`shelf` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /shelves` tell which objects they are
data_sources:
  faults_shelf:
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
    attributes: faults_shelf
    read:
      method: GET
      path: /shelves/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /shelves
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
    - rule: data_source.search.name
      because: '`GET /shelves` shows the `name` of all objects'
  faults_shelves:
    lookup:
      many: shelves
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
      labels:
        wire: labels
        kind:
          map: string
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
      spare:
        wire: spare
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
      tags:
        wire: tags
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
    read:
      method: GET
      path: /shelves
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
