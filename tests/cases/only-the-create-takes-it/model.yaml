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
          because: it is optional in requests and never returned
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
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
      because: '`POST /portals` scores 12: POST on the collection (10), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /portals` contain the ids of their objects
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
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /portals` returns the `name` of all objects'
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
    read:
      method: GET
      path: /portals
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
