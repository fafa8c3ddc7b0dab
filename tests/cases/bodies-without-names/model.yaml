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
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{bed}`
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
          because: the create request requires it
        - rule: kind.map
          because: the request schema declares no properties, so this map is the whole body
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
      because: '`bed_setting` is named after its parent'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`bed` fills `{bed}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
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
          because: the create request requires it
        - rule: kind.map
          because: the request schema declares no properties, so this map is the whole body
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
      because: '`POST /boards` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /boards/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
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
          because: it is optional in requests and never returned
        - rule: kind.map
          because: the request schema declares no properties, so this map is the whole body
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
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
      url:
        wire: url
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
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
      because: '`POST /instances` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /instances/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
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
      because: it uses the read operation of the resource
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
      because: it uses the read operation of the resource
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
      because: it uses the read operation of the resource
