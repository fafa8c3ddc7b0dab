# Written by `gen install`. Do not edit. CRC-32: b176432c
format_version: 2
mapping_version: 4
name: cellar
registry: example.com/test/cellar
version: 0.1.0
title: Cellar
endpoint:
  default: ''
  environment: CELLAR_ENDPOINT
parameters:
  vault:
    environment: CELLAR_VAULT
authentication:
- scheme: granted
  flow: client_credentials
  first:
    attribute: client_id
    environment: CELLAR_CLIENT_ID
  second:
    attribute: client_secret
    environment: CELLAR_CLIENT_SECRET
  address:
    attribute: token_url
    environment: CELLAR_TOKEN_URL
  default_address: /token
extensions:
  schemes:
    client_id:
      oidc:
        token:
          attribute: oidc_token
          environment: CELLAR_OIDC_TOKEN
        file:
          attribute: oidc_token_file
          environment: CELLAR_OIDC_TOKEN_FILE
        flow: token_exchange
resources:
  cellar_cask:
    at: /casks
    attributes:
      climate:
        wire: climate
        kind:
          map: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: subset
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `default`, `equal`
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
      keepers:
        wire: keepers
        kind:
          list: string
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
      password:
        wire: password
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.write_only
          because: the document marks it as write-only
      role:
        wire: role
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
      wood:
        wire: wood
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /casks
        body: by_method
      read:
        method: GET
        path: /casks/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /casks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /casks/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/casks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /casks` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /casks/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /casks/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /casks/{id}` scores 8: PUT on the item with 6 of the create''s 7 fields (8)'
    - rule: delete.item
      because: '`DELETE /casks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`cask` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
  cellar_door:
    at: /doors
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
      password:
        wire: password
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.write_only
          because: the document marks it as write-only
    operations:
      create:
        method: POST
        path: /doors
        body: by_method
      read:
        method: GET
        path: /doors/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /doors/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /doors/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/doors/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /doors` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /doors/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /doors/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /doors/{id}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /doors/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`door` is the last noun of its path'
    - rule: update.keeps_omitted
      because: the update requires nothing that the create does, so it keeps a secret that it omits
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
  cellar_door_guest:
    description: One value in a list of its parent. The other values of that list are kept.
    attributes:
      door_id:
        wire: id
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
          because: it fills the path parameter `{id}`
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
        - rule: element.key
          because: the mapping makes it the key of the elements
    operations:
      create:
        method: PUT
        path: /doors/{id}
        path_parameters:
          id: door_id
        body: by_method
      read:
        method: GET
        path: /doors/{id}
        path_parameters:
          id: door_id
        body: by_method
        unwraps: /guests
        among:
          name: name
        entries: name
      update:
        method: PUT
        path: /doors/{id}
        path_parameters:
          id: door_id
        body: by_method
      delete:
        method: PUT
        path: /doors/{id}
        path_parameters:
          id: door_id
        body: by_method
    import:
    - door_id
    - name
    on_destroy: delete
    element:
      at: /guests
    schema_version: 0
    reasons:
    - rule: element.mapping
      because: the mapping makes it an element of the object that `GET /doors/{id}` reads and `PUT /doors/{id}` writes
    - rule: read.unwrap
      because: the response is an envelope around `/guests`
    - rule: parent.path_parameter
      because: '`door_id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`element` is `2991ae54`, `provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
  cellar_tap:
    at: /taps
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
      vault:
        wire: vault
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `vault`.
        reasons:
        - rule: parameter.mapping
          because: the mapping lists it under `parameters`
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `vault`
    operations:
      create:
        method: POST
        path: /taps
        query:
          vault:
            attribute: vault
        body: by_method
      read:
        method: GET
        path: /taps/{id}
        path_parameters:
          id: id
        query:
          vault:
            attribute: vault
        body: by_method
      update:
        method: PATCH
        path: /taps/{id}
        path_parameters:
          id: id
        query:
          vault:
            attribute: vault
        body: by_method
      delete:
        method: DELETE
        path: /taps/{id}
        path_parameters:
          id: id
        query:
          vault:
            attribute: vault
        body: by_method
    from_provider:
      vault: vault
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/taps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /taps` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /taps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /taps/{id}` scores 9: PATCH on the item with 2 of the create''s 3 fields (9)'
    - rule: delete.item
      because: '`DELETE /taps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tap` is the last noun of its path'
    - rule: update.max_properties
      because: '1'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
data_sources:
  cellar_cask:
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
    attributes: cellar_cask
    read:
      method: GET
      path: /casks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
  cellar_door:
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
    attributes: cellar_door
    read:
      method: GET
      path: /doors/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`attributes` is `cc4e0c59`, `provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
  cellar_door_guest:
    description: One value in a list of its parent. The other values of that list are kept.
    lookup: one
    arguments:
      door_id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: cellar_door_guest
    read:
      method: GET
      path: /doors/{id}
      path_parameters:
        id: door_id
      body: by_method
      unwraps: /guests
      among:
        name: name
      entries: name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`element` is `2991ae54`, `provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
  cellar_tap:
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
      vault:
        wire: vault
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `vault`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
    attributes: cellar_tap
    read:
      method: GET
      path: /taps/{id}
      path_parameters:
        id: id
      query:
        vault:
          attribute: vault
      body: by_method
    from_provider:
      vault: vault
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`provider.parameters` is `ff304921`, `shared parameters` is `ff304921`'
docs: false
skipped:
- subject: POST /taps/{id}/deactivate
  reason: '`deactivate` creates no object, so it can be an action but not a resource'
