name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_portal:
    at: /portals
    attributes:
      auth_type:
        wire: auth_type
        kind: string
        presence: optional
        plan: as_configured
        replaces: true
        sent: on_create
        returned: never
        equality: exact
        validators:
        - one_of:
          - basic
          - sso
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
    operations:
      create:
        method: POST
        path: /portals
        body: by_method
      read:
        method: GET
        path: /portals/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /portals/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /portals/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /portals
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/portals/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /portals` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /portals/{id}` scores 10: GET on the item (10); runner-up `GET /portals` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /portals/{id}` scores 9: PATCH on the item with 1 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /portals/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /portals` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`portal` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /portals` tell which objects they are
data_sources:
  faults_portal:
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
    attributes: faults_portal
    read:
      method: GET
      path: /portals/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /portals
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
    - rule: data_source.search.name
      because: '`GET /portals` shows the `name` of all objects'
  faults_portals:
    lookup:
      many: portals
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
    read:
      method: GET
      path: /portals
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
