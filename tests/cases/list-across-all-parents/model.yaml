name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /gardens/{garden}/beds
    attributes:
      garden:
        wire: garden
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{garden}`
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
          because: it fills the path parameter `{bedId}`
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
        path: /gardens/{garden}/beds
        path_parameters:
          garden: garden
        body: by_method
      read:
        method: GET
        path: /gardens/{garden}/beds/{bedId}
        path_parameters:
          bedId: id
          garden: garden
        body: by_method
      update:
        method: PUT
        path: /gardens/{garden}/beds/{bedId}
        path_parameters:
          bedId: id
          garden: garden
        body: by_method
      delete:
        method: DELETE
        path: /gardens/{garden}/beds/{bedId}
        path_parameters:
          bedId: id
          garden: garden
        body: by_method
      list:
        method: GET
        path: /gardens/{garden}/beds
        path_parameters:
          garden: garden
        body: by_method
    import:
    - garden
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gardens/{garden}/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gardens/{garden}/beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gardens/{garden}/beds/{bedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gardens/{garden}/beds/{bedId}` scores 10: GET on the item (10); runner-up `GET /gardens/{garden}/beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /gardens/{garden}/beds/{bedId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /gardens/{garden}/beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /gardens/{garden}/beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`garden` fills `{garden}`'
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /gardens/{garden}/beds` contain the ids of their objects
data_sources:
  garden_bed:
    lookup: one
    arguments:
      garden:
        wire: garden
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
    attributes: garden_bed
    read:
      method: GET
      path: /gardens/{garden}/beds/{bedId}
      path_parameters:
        bedId: id
        garden: garden
      body: by_method
    search:
      list:
        method: GET
        path: /gardens/{garden}/beds
        path_parameters:
          garden: garden
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /gardens/{garden}/beds` returns the `name` of all objects'
  garden_beds:
    lookup:
      many: beds
    arguments:
      garden:
        wire: garden
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      path: /gardens/{garden}/beds
      path_parameters:
        garden: garden
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
skipped:
- subject: GET /beds
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
