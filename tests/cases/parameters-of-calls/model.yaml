name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
authentication:
- scheme: api_key
  attribute: api_key
  environment: GARDEN_API_KEY
  location: header
  name: X-API-Key
resources:
  garden_bed:
    at: /beds
    attributes:
      compost:
        wire: compost
        kind: boolean
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.mapping
          because: the mapping lists it under `parameters`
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
      notify:
        wire: notify
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.mapping
          because: the mapping lists it under `parameters`
      plan:
        wire: plan
        kind:
          object:
            by:
              wire: by
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: never
              equality: exact
              reasons:
              - rule: presence.request_only
                because: it is optional in requests and never returned
            deep:
              wire: deep
              kind: boolean
              presence: optional
              plan: as_configured
              sent: always
              returned: never
              equality: exact
              reasons:
              - rule: presence.request_only
                because: it is optional in requests and never returned
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`POST /beds` requires it'
      plot:
        wire: plot
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Where it is dug.
        reasons:
        - rule: parameter.required
          because: '`POST /beds` requires it'
      x_gardener:
        wire: X-Gardener
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`POST /beds` requires it'
    operations:
      create:
        method: POST
        path: /beds
        query:
          api_version:
            constant: '2'
          notify:
            styled:
              attribute: notify
              style: commas
          plan:
            styled:
              attribute: plan
              style: json
          plot:
            attribute: plot
        headers:
          X-Gardener:
            attribute: x_gardener
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        query:
          plot:
            attribute: plot
        body: by_method
      update:
        method: PUT
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        query:
          notify:
            styled:
              attribute: notify
              style: commas
          plot:
            attribute: plot
        headers:
          X-Gardener:
            attribute: x_gardener
        body: by_method
      delete:
        method: DELETE
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        query:
          plot:
            attribute: plot
        cookies:
          compost:
            attribute: compost
        body: by_method
        anonymous: true
    import:
    - id
    - plot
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
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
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
    - rule: pagination.page_number
      because: '`page` is the page number'
    - rule: lock.entry
      because: '`parameters` is `75ae53f8`, `shared parameters` is `217bedc8`'
data_sources:
  garden_bed:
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
      plot:
        wire: plot
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Where it is dug.
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{bedId}
      path_parameters:
        bedId: id
      query:
        plot:
          attribute: plot
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`parameters` is `75ae53f8`, `shared parameters` is `217bedc8`'
  garden_beds:
    lookup:
      many: beds
    arguments:
      api_version:
        wire: api_version
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      ids:
        wire: ids
        kind:
          set: integer
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      plot:
        wire: plot
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: The plot of land.
      season:
        wire: season
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        validators:
        - one_of:
          - spring
          - autumn
      sunny:
        wire: sunny
        kind: boolean
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      x_gardener:
        wire: X-Gardener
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
      path: /beds
      query:
        api_version:
          attribute: api_version
        ids:
          styled:
            attribute: ids
            style: commas
        plot:
          attribute: plot
        sunny:
          attribute: sunny
      headers:
        X-Gardener:
          attribute: x_gardener
      cookies:
        season:
          attribute: season
      body: by_method
      paging:
        pages:
          page_number:
            parameter: page
            first: 1
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.page_number
      because: '`page` is the page number'
    - rule: lock.entry
      because: '`parameters` is `75ae53f8`, `shared parameters` is `217bedc8`'
