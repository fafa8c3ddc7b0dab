name: kiosk
registry: acme/kiosk
version: 0.1.0
title: Kiosk
endpoint:
  default: https://kiosk.example
  environment: KIOSK_ENDPOINT
parameters:
  region:
    environment: REGION
    description: Where the stands are.
  stand:
    environment: MY_STAND
resources:
  kiosk_drink:
    at: /stands/{stand}/drinks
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
          because: it fills the path parameter `{drink}`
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
      stand:
        wire: stand
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `stand`.
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{stand}`
        - rule: provider.parameter
          because: it defaults to the provider's `stand`
    operations:
      create:
        method: POST
        path: /stands/{stand}/drinks
        path_parameters:
          stand: stand
        body: by_method
      read:
        method: GET
        path: /stands/{stand}/drinks/{drink}
        path_parameters:
          drink: id
          stand: stand
        body: by_method
      update:
        method: PUT
        path: /stands/{stand}/drinks/{drink}
        path_parameters:
          drink: id
          stand: stand
        body: by_method
      delete:
        method: DELETE
        path: /stands/{stand}/drinks/{drink}
        path_parameters:
          drink: id
          stand: stand
        body: by_method
      list:
        method: GET
        path: /stands/{stand}/drinks
        path_parameters:
          stand: stand
        body: by_method
    from_provider:
      stand: stand
    import:
    - stand
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/stands/{stand}/drinks/{drink}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /stands/{stand}/drinks` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /stands/{stand}/drinks/{drink}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /stands/{stand}/drinks/{drink}` scores 10: GET on the item (10); runner-up `GET /stands/{stand}/drinks` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /stands/{stand}/drinks/{drink}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /stands/{stand}/drinks/{drink}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /stands/{stand}/drinks` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`drink` is the last noun of its path'
    - rule: identity.candidates
      because: '`id` is assigned by the server; runner-up `name` is a required argument'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`stand` fills `{stand}`'
    - rule: identity.path_parameter
      because: '`id` fills `{drink}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /stands/{stand}/drinks` contain the ids of their objects
    - rule: lock.entry
      because: '`provider.parameters` is `809e82ea`'
  kiosk_stand:
    at: /regions/{region}/stands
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{stand}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      region:
        wire: region
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `region`.
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{region}`
        - rule: provider.parameter
          because: it defaults to the provider's `region`
    operations:
      create:
        method: POST
        path: /regions/{region}/stands
        path_parameters:
          region: region
        body: by_method
      read:
        method: GET
        path: /regions/{region}/stands/{stand}
        path_parameters:
          region: region
          stand: id
        body: by_method
      delete:
        method: DELETE
        path: /regions/{region}/stands/{stand}
        path_parameters:
          region: region
          stand: id
        body: by_method
    from_provider:
      region: region
    import:
    - region
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/regions/{region}/stands/{stand}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /regions/{region}/stands` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /regions/{region}/stands/{stand}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /regions/{region}/stands/{stand}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`stand` is the last noun of its path'
    - rule: identity.candidates
      because: '`id` is assigned by the server; runner-up `name` is a required argument'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`region` fills `{region}`'
    - rule: identity.path_parameter
      because: '`id` fills `{stand}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`provider.parameters` is `809e82ea`'
data_sources:
  kiosk_drink:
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
      stand:
        wire: stand
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `stand`.
    attributes: kiosk_drink
    read:
      method: GET
      path: /stands/{stand}/drinks/{drink}
      path_parameters:
        drink: id
        stand: stand
      body: by_method
    from_provider:
      stand: stand
    search:
      list:
        method: GET
        path: /stands/{stand}/drinks
        path_parameters:
          stand: stand
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /stands/{stand}/drinks` returns the `name` of all objects'
    - rule: lock.entry
      because: '`provider.parameters` is `809e82ea`'
  kiosk_drinks:
    lookup:
      many: drinks
    arguments:
      stand:
        wire: stand
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `stand`.
        reasons:
        - rule: provider.parameter
          because: it defaults to the provider's `stand`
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
      path: /stands/{stand}/drinks
      path_parameters:
        stand: stand
      body: by_method
    from_provider:
      stand: stand
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`provider.parameters` is `809e82ea`'
  kiosk_stand:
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
      region:
        wire: region
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `region`.
    attributes: kiosk_stand
    read:
      method: GET
      path: /regions/{region}/stands/{stand}
      path_parameters:
        region: region
        stand: id
      body: by_method
    from_provider:
      region: region
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`provider.parameters` is `809e82ea`'
actions:
  kiosk_drink_stir:
    arguments:
      drink:
        wire: drink
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      stand:
        wire: stand
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        description: Defaults to the provider's `stand`.
        reasons:
        - rule: provider.parameter
          because: it defaults to the provider's `stand`
    call:
      method: POST
      path: /stands/{stand}/drinks/{drink}/stir
      path_parameters:
        drink: drink
        stand: stand
      body: none
    from_provider:
      stand: stand
    reasons:
    - rule: action.post
      because: it is a POST below an object that creates no new object
references:
  kiosk_drink:
    stand:
      resource: kiosk_stand
      attribute: id
      evidence: operations
  kiosk_drink_stir:
    drink:
      resource: kiosk_drink
      attribute: id
      evidence: path
