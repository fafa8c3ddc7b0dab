name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_kitchen_herb:
    at: /plants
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
          because: it fills the path parameter `{plantId}`
      kind:
        wire: kind
        kind: string
        presence: constant
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        default:
          string: herb
        reasons:
        - rule: presence.tells_apart
          because: its value selects the object's variant
      taste:
        wire: taste
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      title:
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
        - rule: mapping.attribute
          because: the mapping sets `rename`
    operations:
      create:
        method: POST
        path: /plants
        body: by_method
      read:
        method: GET
        path: /plants/{plantId}
        path_parameters:
          plantId: id
        body: by_method
      update:
        method: PUT
        path: /plants/{plantId}
        path_parameters:
          plantId: id
        body: by_method
      delete:
        method: DELETE
        path: /plants/{plantId}
        path_parameters:
          plantId: id
        body: by_method
      list:
        method: GET
        path: /plants
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plants/{plantId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plants` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /plants/{plantId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /plants/{plantId}` scores 10: GET on the item (10); runner-up `GET /plants` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /plants/{plantId}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /plants/{plantId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /plants` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`plant` is the last noun of its path'
    - rule: variants.mapping
      because: it is the variant `herb` of `plant`
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{plantId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /plants` contain the ids of their objects
    - rule: lock.entry
      because: '`data_sources` is `4b24a422`, `variants` is `9fd02763`'
  garden_plant_tree:
    at: /plants
    attributes:
      height:
        wire: height
        kind: integer
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: mapping.attribute
          because: the mapping sets `replace`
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
        presence: constant
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        default:
          string: tree
        reasons:
        - rule: presence.tells_apart
          because: its value selects the object's variant
      title:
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
        - rule: mapping.attribute
          because: the mapping sets `rename`
    operations:
      create:
        method: POST
        path: /plants
        body: by_method
      read:
        method: GET
        path: /plants/{plantId}
        path_parameters:
          plantId: id
        body: by_method
      update:
        method: PUT
        path: /plants/{plantId}
        path_parameters:
          plantId: id
        body: by_method
      delete:
        method: DELETE
        path: /plants/{plantId}
        path_parameters:
          plantId: id
        body: by_method
      list:
        method: GET
        path: /plants
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plants/{plantId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plants` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /plants/{plantId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /plants/{plantId}` scores 10: GET on the item (10); runner-up `GET /plants` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /plants/{plantId}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /plants/{plantId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /plants` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`plant` is the last noun of its path'
    - rule: variants.mapping
      because: it is the variant `tree` of `plant`
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{plantId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /plants` contain the ids of their objects
    - rule: lock.entry
      because: '`data_sources` is `4b24a422`, `variants` is `9fd02763`'
data_sources:
  garden_kitchen_herb:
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
          - title
      title:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_kitchen_herb
    read:
      method: GET
      path: /plants/{plantId}
      path_parameters:
        plantId: id
      body: by_method
    search:
      list:
        method: GET
        path: /plants
        body: by_method
      by:
      - title
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.mapping
      because: '`GET /plants` returns the `title` of all objects'
    - rule: lock.entry
      because: '`attributes` is `1f64953a`, `data_sources` is `4b24a422`, `variants` is `9fd02763`'
  garden_plant_tree:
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
          - title
      title:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_plant_tree
    read:
      method: GET
      path: /plants/{plantId}
      path_parameters:
        plantId: id
      body: by_method
    search:
      list:
        method: GET
        path: /plants
        body: by_method
      by:
      - title
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.mapping
      because: '`GET /plants` returns the `title` of all objects'
    - rule: lock.entry
      because: '`attributes` is `1f64953a`, `data_sources` is `4b24a422`, `variants` is `9fd02763`'
  garden_plants:
    lookup:
      many: plants
    arguments: {}
    attributes:
      herb:
        wire: herb
        kind:
          object:
            kind:
              wire: kind
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: herb
              reasons:
              - rule: presence.tells_apart
                because: its value selects the object's variant
            taste:
              wire: taste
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
        inline: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: kind.variant
          because: it is one of the object's variants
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
      title:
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
        - rule: mapping.attribute
          because: the mapping sets `rename`
      tree:
        wire: tree
        kind:
          object:
            height:
              wire: height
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
            kind:
              wire: kind
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: tree
              reasons:
              - rule: presence.tells_apart
                because: its value selects the object's variant
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        inline: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: kind.variant
          because: it is one of the object's variants
    read:
      method: GET
      path: /plants
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`attributes` is `1f64953a`, `data_sources` is `4b24a422`, `variants` is `9fd02763`'
