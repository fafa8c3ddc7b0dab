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
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      floor:
        wire: floor
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - requires:
          - street
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: together.requires
          because: the document requires other properties with it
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
      locker:
        wire: locker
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
      note:
        wire: note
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
      street:
        wire: street
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        validators:
        - exactly_one_of:
          - locker
          - branch
        - requires:
          - town
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: together.exactly_one
          because: each variant of the object requires a different one of them, and exactly one variant applies
        - rule: together.requires
          because: the document requires other properties with it
        - rule: request.needs
          because: the first variant of the create request requires it
      town:
        wire: town
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        validators:
        - requires:
          - street
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: together.requires
          because: the document requires other properties with it
        - rule: request.needs
          because: the first variant of the create request requires it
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
      because: '`POST /parcels` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /parcels/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`variants` is `4b0293c9`'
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
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`variants` is `4b0293c9`'
