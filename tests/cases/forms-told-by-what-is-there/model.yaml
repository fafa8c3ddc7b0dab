name: depot
registry: acme/depot
version: 0.1.0
title: Depot
endpoint:
  default: https://depot.example
  environment: DEPOT_ENDPOINT
resources:
  depot_parcel:
    at: /parcels
    attributes:
      branch:
        wire: branch
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      floor:
        wire: floor
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - requires:
          - street
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: together.requires
          because: the document requires others with it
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
      locker:
        wire: locker
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      street:
        wire: street
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - locker
          - branch
        - requires:
          - town
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: together.exactly_one
          because: each form of the object requires another one of them, and it has one form
        - rule: together.requires
          because: the document requires others with it
        - rule: request.needs
          because: the first form of the create's body requires it
      town:
        wire: town
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - requires:
          - street
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: together.requires
          because: the document requires others with it
        - rule: request.needs
          because: the first form of the create's body requires it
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
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/parcels/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /parcels` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /parcels/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /parcels/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /parcels/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /parcels/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`parcel` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  depot_parcel:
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
    attributes: depot_parcel
    read:
      method: GET
      path: /parcels/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
