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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{drink}` of the path is filled from it'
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
          because: it is part of the path and of no body
        - rule: parent.path_parameter
          because: '`{stand}` of the path is filled from it'
        - rule: provider.parameter
          because: '`stand` of the provider block stands in for it'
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
      because: '`POST /stands/{stand}/drinks` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /stands/{stand}/drinks/{drink}` scores 10: PUT on the item (8), returns what the read returns (+2)'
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
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`stand` fills `{stand}`'
    - rule: identity.path_parameter
      because: '`id` fills `{drink}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /stands/{stand}/drinks` tell which objects they are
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: identity.path_parameter
          because: '`{stand}` of the path is filled from it'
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: it is part of the path and of no body
        - rule: parent.path_parameter
          because: '`{region}` of the path is filled from it'
        - rule: provider.parameter
          because: '`region` of the provider block stands in for it'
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
      because: '`POST /regions/{region}/stands` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /regions/{region}/stands/{stand}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /regions/{region}/stands/{stand}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`stand` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`region` fills `{region}`'
    - rule: identity.path_parameter
      because: '`id` fills `{stand}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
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
      because: it reads what the resource reads
    - rule: data_source.search.name
      because: '`GET /stands/{stand}/drinks` shows the `name` of all objects'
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
          because: '`stand` of the provider block stands in for it'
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
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
      because: it reads what the resource reads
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
          because: '`stand` of the provider block stands in for it'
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
      because: a POST below an object that makes no other one
