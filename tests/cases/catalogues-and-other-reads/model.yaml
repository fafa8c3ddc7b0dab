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
          because: it fills the path parameter `{id}`
      slug:
        wire: slug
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
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - slug
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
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
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds` contain the ids of their objects
  garden_label:
    at: /labels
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
        path: /labels
        body: by_method
      read:
        method: GET
        path: /labels
        body: by_method
        among:
          id: id
      update:
        method: PATCH
        path: /labels/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /labels/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /labels
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /labels` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /labels"}'
    reasons:
    - rule: group.item
      because: '`/labels/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /labels` scores 10: POST on the collection (10)'
    - rule: update.covers_create
      because: '`PATCH /labels/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /labels/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /labels` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`label` is the last noun of its path'
    - rule: read.list
      because: no operation reads a single object, and `GET /labels` lists all of them
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /labels` contain the ids of their objects
data_sources:
  garden_bed:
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
          - slug
      slug:
        wire: slug
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /beds
        body: by_method
      by:
      - slug
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /beds` returns the `slug` of all objects'
  garden_beds:
    lookup:
      many: beds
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
      slug:
        wire: slug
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
      path: /beds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_climate:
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
      path: /climates/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /climates
        body: by_method
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/climates/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /climates/{id}` scores 10: GET on the item (10); runner-up `GET /climates` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /climates` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`climate` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /climates` returns the `name` of all objects'
  garden_climates:
    lookup:
      many: climates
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
      path: /climates
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_label:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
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
      path: /labels
      body: by_method
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /labels` returns the `name` of all objects'
  garden_labels:
    lookup:
      many: labels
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
      path: /labels
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_pest:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes:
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
      path: /pests
      body: by_method
      unwraps: /pests
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /pests` returns the `name` of all objects'
  garden_pests:
    lookup:
      many: pests
    arguments: {}
    attributes:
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
      path: /pests
      body: by_method
      unwraps: /pests
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_soil:
    lookup: one
    arguments:
      code:
        wire: code
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes:
      code:
        wire: code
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
    read:
      method: GET
      path: /soils
      body: by_method
      among:
        code: code
    reasons:
    - rule: data_source.search.name
      because: '`GET /soils` returns the `code` of all objects'
  garden_soils:
    lookup:
      many: soils
    arguments: {}
    attributes:
      code:
        wire: code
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
    read:
      method: GET
      path: /soils
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_weather:
    lookup: one
    arguments: {}
    attributes:
      wind:
        wire: wind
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
      path: /weather
      body: by_method
    reasons:
    - rule: operations.mapping
      because: the mapping names each of its operations
skipped:
- subject: /climates/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /pests
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /soils
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: GET /beds/count
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /beds/{id}/visitors
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /events
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /forecasts
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /me
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /me/badges
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /reports/dry/beds
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /tips/{topic}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
