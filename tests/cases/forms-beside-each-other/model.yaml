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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{bedId}` of the path is filled from it'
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
      watering:
        wire: watering
        kind:
          object:
            days:
              wire: days
              kind: integer
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            how:
              wire: how
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              validators:
              - one_of:
                - drip
                - can
              reasons:
              - rule: presence.required
                because: the request that makes the object requires it
            litres:
              wire: litres
              kind: number
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              validators:
              - only_with:
                  attribute: how
                  values:
                  - can
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            rate:
              wire: rate
              kind: integer
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              validators:
              - only_with:
                  attribute: how
                  values:
                  - drip
              - needed_with:
                  attribute: how
                  values:
                  - drip
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
              - rule: request.needs
                because: the first form of the create's body requires it
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: mapping.attribute
          because: the mapping says so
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
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /beds/{bedId}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
  garden_plant:
    at: /plants
    attributes:
      height:
        wire: height
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - only_with:
            attribute: kind
            values:
            - tree
        - needed_with:
            attribute: kind
            values:
            - tree
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: request.needs
          because: the first form of the create's body requires it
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
          because: '`{plantId}` of the path is filled from it'
      kind:
        wire: kind
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - herb
          - tree
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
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
      shape:
        wire: shape
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - low
          - round
          - tall
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      taste:
        wire: taste
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - only_with:
            attribute: kind
            values:
            - herb
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plants/{plantId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plants` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /plants/{plantId}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /plants/{plantId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /plants/{plantId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /plants/{plantId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`plant` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{plantId}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{bedId}
      path_parameters:
        bedId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  garden_plant:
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
    attributes: garden_plant
    read:
      method: GET
      path: /plants/{plantId}
      path_parameters:
        plantId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
