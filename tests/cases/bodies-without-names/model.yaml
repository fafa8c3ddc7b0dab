name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_board:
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
        description: All that the request has, by its keys.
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
    - rule: create.post_collection
      because: a POST on the collection makes one
    - rule: update.covers_create
      because: '`PUT /boards/{id}` takes 0 of the 0 fields that a create takes'
  garden_instance:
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
        description: All that the request has, by its keys.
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
    - rule: create.post_collection
      because: a POST on the collection makes one
    - rule: update.covers_create
      because: '`PUT /instances/{id}` takes 0 of the 0 fields that a create takes'
  garden_setting:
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
        description: All that the request has, by its keys.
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
    reasons:
    - rule: singleton
      because: the path has a GET and a PUT or PATCH, no POST, and nothing below it
    - rule: destroy.forget
      because: no operation deletes it
data_sources:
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
  garden_setting:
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
    attributes: garden_setting
    read:
      method: GET
      path: /beds/{bed}/setting
      path_parameters:
        bed: bed
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
