name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed_setting:
    at: /beds/{bed}/setting
    attributes:
      bed:
        wire: '{bed}'
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is part of the path and of no body
        - rule: parent.path_parameter
          because: '`{bed}` of the path is filled from it'
      settings:
        wire: settings
        kind:
          map: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        description: The properties of the request body, by name.
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: kind.map
          because: the request names no property, so all of it is this map
    operations:
      create:
        method: PUT
        path: /beds/{bed}/setting
        path_parameters:
          bed: bed
        body: by_method
      read:
        method: GET
        path: /beds/{bed}/setting
        path_parameters:
          bed: bed
        body: by_method
      update:
        method: PUT
        path: /beds/{bed}/setting
        path_parameters:
          bed: bed
        body: by_method
    import:
    - bed
    on_destroy: forget
    schema_version: 0
    doubts:
    - rule: delete.none
      because: no operation deletes it
      confidence: medium
      alternatives:
      - 'on_destroy: forget'
    reasons:
    - rule: singleton
      because: one object is read and written at a fixed path
    - rule: create.singleton
      because: '`PUT /beds/{bed}/setting` scores 8: PUT on the singleton (8)'
    - rule: read.singleton
      because: '`GET /beds/{bed}/setting` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PUT /beds/{bed}/setting` scores 8: PUT on the singleton (8)'
    - rule: name.singleton
      because: '`bed_setting` is named after what it belongs to'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`bed` fills `{bed}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
  garden_board:
    at: /boards
    attributes:
      boards:
        wire: boards
        kind:
          map: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        description: The properties of the request body, by name.
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: kind.map
          because: the request names no property, so all of it is this map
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
    operations:
      create:
        method: POST
        path: /boards
        body: by_method
      read:
        method: GET
        path: /boards/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /boards/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /boards/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/boards/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /boards` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /boards/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /boards/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /boards/{id}` scores 8: PUT on the item with 0 of the create''s 0 fields (8)'
    - rule: delete.item
      because: '`DELETE /boards/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`board` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
  garden_instance:
    at: /instances
    attributes:
      body:
        wire: body
        kind:
          map: json
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        inline: true
        equality: exact
        description: The properties of the request body, by name.
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
        - rule: kind.map
          because: the request names no property, so all of it is this map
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
      state:
        wire: state
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
      url:
        wire: url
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
    operations:
      create:
        method: POST
        path: /instances
        body: by_method
      read:
        method: GET
        path: /instances/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /instances/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /instances/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/instances/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /instances` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /instances/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /instances/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /instances/{id}` scores 8: PUT on the item with 0 of the create''s 0 fields (8)'
    - rule: delete.item
      because: '`DELETE /instances/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`instance` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  garden_bed_setting:
    lookup: one
    arguments:
      bed:
        wire: '{bed}'
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_bed_setting
    read:
      method: GET
      path: /beds/{bed}/setting
      path_parameters:
        bed: bed
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  garden_board:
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
    attributes: garden_board
    read:
      method: GET
      path: /boards/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  garden_instance:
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
    attributes: garden_instance
    read:
      method: GET
      path: /instances/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
