name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_parcel:
    at: /parcels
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
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      stamp:
        wire: stamp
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
      weight:
        wire: weight
        kind: integer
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
        path: /parcels
        body: by_method
      read:
        method: GET
        path: /parcels/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /parcels/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /parcels/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /parcels
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/parcels/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /parcels` scores 10: POST on the collection (10); runner-up `PUT /parcels/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /parcels/{id}` scores 10: GET on the item (10); runner-up `GET /parcels` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /parcels/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /parcels/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /parcels` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`parcel` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /parcels` contain the ids of their objects
data_sources:
  faults_parcel:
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
    attributes: faults_parcel
    read:
      method: GET
      path: /parcels/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  faults_parcels:
    lookup:
      many: parcels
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
      stamp:
        wire: stamp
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
      weight:
        wire: weight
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
    read:
      method: GET
      path: /parcels
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
