name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_cellar_barrel:
    at: /cellar/barrels
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /cellar/barrels
        body: by_method
      read:
        method: GET
        path: /cellar/barrels/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /cellar/barrels/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /cellar/barrels/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /cellar/barrels
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/cellar/barrels/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /cellar/barrels` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /cellar/barrels/{id}` scores 10: GET on the item (10); runner-up `GET /cellar/barrels` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /cellar/barrels/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /cellar/barrels/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /cellar/barrels` scores 10: GET on the collection (10)'
    - rule: name.group
      because: '`cellar_barrel` begins with the group of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /cellar/barrels` contain the ids of their objects
  garden_cellar_pump:
    at: /cellar/pumps
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /cellar/pumps
        body: by_method
      read:
        method: GET
        path: /cellar/pumps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /cellar/pumps/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /cellar/pumps/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /cellar/pumps
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/cellar/pumps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /cellar/pumps` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /cellar/pumps/{id}` scores 10: GET on the item (10); runner-up `GET /cellar/pumps` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /cellar/pumps/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /cellar/pumps/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /cellar/pumps` scores 10: GET on the collection (10)'
    - rule: name.group
      because: '`cellar_pump` begins with the group of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /cellar/pumps` contain the ids of their objects
  garden_fountain:
    at: /grounds/fountains
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /grounds/fountains
        body: by_method
      read:
        method: GET
        path: /grounds/fountains/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /grounds/fountains/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /grounds/fountains/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /grounds/fountains
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/grounds/fountains/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /grounds/fountains` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /grounds/fountains/{id}` scores 10: GET on the item (10); runner-up `GET /grounds/fountains` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /grounds/fountains/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /grounds/fountains/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /grounds/fountains` scores 10: GET on the collection (10)'
    - rule: name.module
      because: '`fountain` is clear without the name of its module, ground'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /grounds/fountains` contain the ids of their objects
  garden_ground_pump:
    at: /grounds/pumps
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /grounds/pumps
        body: by_method
      read:
        method: GET
        path: /grounds/pumps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /grounds/pumps/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /grounds/pumps/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /grounds/pumps
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/grounds/pumps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /grounds/pumps` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /grounds/pumps/{id}` scores 10: GET on the item (10); runner-up `GET /grounds/pumps` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /grounds/pumps/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /grounds/pumps/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /grounds/pumps` scores 10: GET on the collection (10)'
    - rule: name.group
      because: '`ground_pump` begins with the group of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /grounds/pumps` contain the ids of their objects
  garden_hedge:
    at: /grounds/hedges
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /grounds/hedges
        body: by_method
      read:
        method: GET
        path: /grounds/hedges/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /grounds/hedges/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /grounds/hedges/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /grounds/hedges
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/grounds/hedges/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /grounds/hedges` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /grounds/hedges/{id}` scores 10: GET on the item (10); runner-up `GET /grounds/hedges` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /grounds/hedges/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /grounds/hedges/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /grounds/hedges` scores 10: GET on the collection (10)'
    - rule: name.module
      because: '`hedge` is clear without the name of its module, ground'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /grounds/hedges` contain the ids of their objects
  garden_loan_ladder:
    at: /loans/ladders
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /loans/ladders
        body: by_method
      read:
        method: GET
        path: /loans/ladders/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /loans/ladders/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /loans/ladders/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /loans/ladders
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/loans/ladders/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /loans/ladders` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /loans/ladders/{id}` scores 10: GET on the item (10); runner-up `GET /loans/ladders` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /loans/ladders/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /loans/ladders/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /loans/ladders` scores 10: GET on the collection (10)'
    - rule: name.group
      because: '`loan_ladder` begins with the group of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /loans/ladders` contain the ids of their objects
  garden_loan_mower:
    at: /loans/mowers
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /loans/mowers
        body: by_method
      read:
        method: GET
        path: /loans/mowers/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /loans/mowers/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /loans/mowers/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /loans/mowers
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/loans/mowers/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /loans/mowers` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /loans/mowers/{id}` scores 10: GET on the item (10); runner-up `GET /loans/mowers` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /loans/mowers/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /loans/mowers/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /loans/mowers` scores 10: GET on the collection (10)'
    - rule: name.group
      because: '`loan_mower` begins with the group of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /loans/mowers` contain the ids of their objects
  garden_loan_spade:
    at: /loans/spades
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /loans/spades
        body: by_method
      read:
        method: GET
        path: /loans/spades/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /loans/spades/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /loans/spades/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /loans/spades
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/loans/spades/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /loans/spades` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /loans/spades/{id}` scores 10: GET on the item (10); runner-up `GET /loans/spades` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /loans/spades/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /loans/spades/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /loans/spades` scores 10: GET on the collection (10)'
    - rule: name.group
      because: '`loan_spade` begins with the group of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /loans/spades` contain the ids of their objects
data_sources:
  garden_cellar_barrel:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_cellar_barrel
    read:
      method: GET
      path: /cellar/barrels/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /cellar/barrels
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /cellar/barrels` returns the `name` of all objects'
  garden_cellar_barrels:
    lookup:
      many: barrels
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /cellar/barrels
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_cellar_pump:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_cellar_pump
    read:
      method: GET
      path: /cellar/pumps/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /cellar/pumps
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /cellar/pumps` returns the `name` of all objects'
  garden_cellar_pumps:
    lookup:
      many: pumps
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /cellar/pumps
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_fountain:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_fountain
    read:
      method: GET
      path: /grounds/fountains/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /grounds/fountains
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /grounds/fountains` returns the `name` of all objects'
  garden_fountains:
    lookup:
      many: fountains
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /grounds/fountains
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_ground_pump:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_ground_pump
    read:
      method: GET
      path: /grounds/pumps/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /grounds/pumps
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /grounds/pumps` returns the `name` of all objects'
  garden_ground_pumps:
    lookup:
      many: pumps
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /grounds/pumps
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_hedge:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_hedge
    read:
      method: GET
      path: /grounds/hedges/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /grounds/hedges
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /grounds/hedges` returns the `name` of all objects'
  garden_hedges:
    lookup:
      many: hedges
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /grounds/hedges
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_loan_ladder:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_loan_ladder
    read:
      method: GET
      path: /loans/ladders/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /loans/ladders
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /loans/ladders` returns the `name` of all objects'
  garden_loan_ladders:
    lookup:
      many: ladders
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /loans/ladders
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_loan_mower:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_loan_mower
    read:
      method: GET
      path: /loans/mowers/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /loans/mowers
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /loans/mowers` returns the `name` of all objects'
  garden_loan_mowers:
    lookup:
      many: mowers
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /loans/mowers
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_loan_spade:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_loan_spade
    read:
      method: GET
      path: /loans/spades/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /loans/spades
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /loans/spades` returns the `name` of all objects'
  garden_loan_spades:
    lookup:
      many: spades
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      path: /loans/spades
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
