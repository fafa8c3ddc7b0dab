name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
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
      plants:
        wire: plants
        kind:
          list:
            object:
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
              kind:
                wire: kind
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
        presence: optional_computed
        plan: changes_on_update
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: presence.children
          because: '`plant` manages its elements, so an update leaves it alone unless it is configured'
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      update:
        method: PUT
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      list:
        method: GET
        path: /beds
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{bedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds` contain the ids of their objects
    - rule: page.reference
      because: '`plants.id` has the schema of `garden_plant`'
  garden_plant:
    at: /beds/{bedId}/plants
    attributes:
      bed_id:
        wire: bedId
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
          because: it fills the path parameter `{bedId}`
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
          because: it fills the path parameter `{plantId}`
      kind:
        wire: kind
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
        path: /beds/{bedId}/plants
        path_parameters:
          bedId: bed_id
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}/plants/{plantId}
        path_parameters:
          bedId: bed_id
          plantId: id
        body: by_method
      update:
        method: PUT
        path: /beds/{bedId}/plants/{plantId}
        path_parameters:
          bedId: bed_id
          plantId: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{bedId}/plants/{plantId}
        path_parameters:
          bedId: bed_id
          plantId: id
        body: by_method
      list:
        method: GET
        path: /beds/{bedId}/plants
        path_parameters:
          bedId: bed_id
        body: by_method
    import:
    - bed_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}/plants/{plantId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds/{bedId}/plants` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{bedId}/plants/{plantId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{bedId}/plants/{plantId}` scores 10: GET on the item (10); runner-up `GET /beds/{bedId}/plants` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}/plants/{plantId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}/plants/{plantId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds/{bedId}/plants` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`plant` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`bed_id` fills `{bedId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{plantId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds/{bedId}/plants` contain the ids of their objects
data_sources:
  garden_bed:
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{bedId}
      path_parameters:
        bedId: id
      body: by_method
    search:
      list:
        method: GET
        path: /beds
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /beds` returns the `name` of all objects'
  garden_beds:
    lookup:
      many: beds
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
      plants:
        wire: plants
        kind:
          list:
            object:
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
              kind:
                wire: kind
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
      path: /beds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_plant:
    lookup: one
    arguments:
      bed_id:
        wire: bedId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_plant
    read:
      method: GET
      path: /beds/{bedId}/plants/{plantId}
      path_parameters:
        bedId: bed_id
        plantId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_plants:
    lookup:
      many: plants
    arguments:
      bed_id:
        wire: bedId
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
      kind:
        wire: kind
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
      path: /beds/{bedId}/plants
      path_parameters:
        bedId: bed_id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
references:
  garden_bed:
    plants.id:
      resource: garden_plant
      attribute: id
      evidence: schema
  garden_plant:
    bed_id:
      resource: garden_bed
      attribute: id
      evidence: path
  garden_plants:
    bed_id:
      resource: garden_bed
      attribute: id
      evidence: path
