name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /gardens/{gardenId}/beds
    attributes:
      code:
        wire: code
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
      colour:
        wire: colour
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
      garden_id:
        wire: gardenId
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
          because: it fills the path parameter `{gardenId}`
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
          because: it fills the path parameter `{bedId}`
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
      secret:
        wire: secret
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: sensitive.format
          because: the document marks it as a password
    operations:
      create:
        method: POST
        path: /gardens/{gardenId}/beds
        path_parameters:
          gardenId: garden_id
        body: by_method
      read:
        method: GET
        path: /gardens/{gardenId}/beds/{bedId}
        path_parameters:
          bedId: id
          gardenId: garden_id
        body: by_method
      update:
        method: PUT
        path: /gardens/{gardenId}/beds/{bedId}
        path_parameters:
          bedId: id
          gardenId: garden_id
        body: by_method
      delete:
        method: DELETE
        path: /gardens/{gardenId}/beds/{bedId}
        path_parameters:
          bedId: id
          gardenId: garden_id
        body: by_method
      list:
        method: GET
        path: /gardens/{gardenId}/beds
        path_parameters:
          gardenId: garden_id
        query:
          colour:
            attribute: colour
          name:
            attribute: name
        body: by_method
        unwraps: /beds
        paging:
          pages:
            cursor:
              parameter: cursor
              next: /next_cursor
    import:
    - garden_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gardens/{gardenId}/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gardens/{gardenId}/beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gardens/{gardenId}/beds/{bedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gardens/{gardenId}/beds/{bedId}` scores 10: GET on the item (10); runner-up `GET /gardens/{gardenId}/beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /gardens/{gardenId}/beds/{bedId}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /gardens/{gardenId}/beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /gardens/{gardenId}/beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`garden_id` fills `{gardenId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.cursor
      because: '`cursor` is set from `/next_cursor` in the response'
    - rule: list.resource
      because: the elements of `GET /gardens/{gardenId}/beds` contain the ids of their objects
  garden_hedge:
    at: /hedges
    attributes:
      code:
        wire: code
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
      colour:
        wire: colour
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
          because: it fills the path parameter `{hedgeId}`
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
      secret:
        wire: secret
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: sensitive.format
          because: the document marks it as a password
    operations:
      create:
        method: POST
        path: /hedges
        body: by_method
      read:
        method: GET
        path: /hedges/{hedgeId}
        path_parameters:
          hedgeId: id
        body: by_method
      update:
        method: PUT
        path: /hedges/{hedgeId}
        path_parameters:
          hedgeId: id
        body: by_method
      delete:
        method: DELETE
        path: /hedges/{hedgeId}
        path_parameters:
          hedgeId: id
        body: by_method
      list:
        method: GET
        path: /hedges
        query:
          colour:
            attribute: colour
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/hedges/{hedgeId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /hedges` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /hedges/{hedgeId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /hedges/{hedgeId}` scores 10: GET on the item (10); runner-up `GET /hedges` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /hedges/{hedgeId}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /hedges/{hedgeId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /hedges` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`hedge` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{hedgeId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /hedges` contain the ids of their objects
    - rule: lock.entry
      because: '`data_sources` is `441b6d83`'
  garden_pond:
    at: /ponds
    attributes:
      code:
        wire: code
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
      colour:
        wire: colour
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
          because: it fills the path parameter `{pondId}`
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
      secret:
        wire: secret
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: sensitive.format
          because: the document marks it as a password
    operations:
      create:
        method: POST
        path: /ponds
        body: by_method
      read:
        method: GET
        path: /ponds/{pondId}
        path_parameters:
          pondId: id
        body: by_method
      update:
        method: PUT
        path: /ponds/{pondId}
        path_parameters:
          pondId: id
        body: by_method
      delete:
        method: DELETE
        path: /ponds/{pondId}
        path_parameters:
          pondId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ponds/{pondId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ponds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /ponds/{pondId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ponds/{pondId}` scores 10: GET on the item (10); runner-up `GET /ponds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /ponds/{pondId}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /ponds/{pondId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /ponds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`pond` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{pondId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
  garden_tree:
    at: /trees
    attributes:
      code:
        wire: code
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
      colour:
        wire: colour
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
          because: it fills the path parameter `{treeId}`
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
      secret:
        wire: secret
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: sensitive.format
          because: the document marks it as a password
    operations:
      create:
        method: POST
        path: /trees
        body: by_method
      read:
        method: GET
        path: /trees/{treeId}
        path_parameters:
          treeId: id
        body: by_method
      update:
        method: PUT
        path: /trees/{treeId}
        path_parameters:
          treeId: id
        body: by_method
      delete:
        method: DELETE
        path: /trees/{treeId}
        path_parameters:
          treeId: id
        body: by_method
      list:
        method: GET
        path: /trees
        query:
          colour:
            attribute: colour
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/trees/{treeId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /trees` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /trees/{treeId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /trees/{treeId}` scores 10: GET on the item (10); runner-up `GET /trees` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /trees/{treeId}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /trees/{treeId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /trees` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`tree` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{treeId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /trees` contain the ids of their objects
    - rule: lock.entry
      because: '`data_sources` is `99b10cf8`'
data_sources:
  garden_bed:
    lookup: one
    arguments:
      garden_id:
        wire: gardenId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
    attributes: garden_bed
    read:
      method: GET
      path: /gardens/{gardenId}/beds/{bedId}
      path_parameters:
        bedId: id
        gardenId: garden_id
      body: by_method
    search:
      list:
        method: GET
        path: /gardens/{gardenId}/beds
        path_parameters:
          gardenId: garden_id
        query:
          name:
            attribute: name
        body: by_method
        unwraps: /beds
        paging:
          pages:
            cursor:
              parameter: cursor
              next: /next_cursor
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /gardens/{gardenId}/beds` returns the `name` of all objects'
  garden_beds:
    lookup:
      many: beds
    arguments:
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      garden_id:
        wire: gardenId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      q:
        wire: q
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
      code:
        wire: code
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
      colour:
        wire: colour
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
      secret:
        wire: secret
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.format
          because: the document marks it as a password
    read:
      method: GET
      path: /gardens/{gardenId}/beds
      path_parameters:
        gardenId: garden_id
      query:
        colour:
          attribute: colour
        name:
          attribute: name
        q:
          attribute: q
      body: by_method
      unwraps: /beds
      paging:
        pages:
          cursor:
            parameter: cursor
            next: /next_cursor
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`cursor` is set from `/next_cursor` in the response'
  garden_hedge:
    lookup: one
    arguments:
      code:
        wire: code
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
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
          - code
    attributes: garden_hedge
    read:
      method: GET
      path: /hedges/{hedgeId}
      path_parameters:
        hedgeId: id
      body: by_method
    search:
      list:
        method: GET
        path: /hedges
        body: by_method
      by:
      - code
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.mapping
      because: '`GET /hedges` returns the `code` of all objects'
    - rule: lock.entry
      because: '`data_sources` is `441b6d83`'
  garden_pond:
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
    attributes: garden_pond
    read:
      method: GET
      path: /ponds/{pondId}
      path_parameters:
        pondId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_ponds:
    lookup:
      many: ponds
    arguments: {}
    attributes:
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
      path: /ponds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_tree:
    lookup: one
    arguments:
      code:
        wire: code
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        reset: empty
        equality: exact
      id:
        wire: id
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - at_least_one_of:
          - code
          - colour
        - conflicts_with:
          - code
          - colour
    attributes: garden_tree
    read:
      method: GET
      path: /trees/{treeId}
      path_parameters:
        treeId: id
      body: by_method
    search:
      list:
        method: GET
        path: /trees
        query:
          colour:
            attribute: colour
        body: by_method
      by:
      - code
      - colour
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.mapping
      because: '`GET /trees` returns the `code`, `colour` of all objects'
    - rule: lock.entry
      because: '`data_sources` is `99b10cf8`'
  garden_trees:
    lookup:
      many: trees
    arguments:
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
      code:
        wire: code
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
      colour:
        wire: colour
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
      secret:
        wire: secret
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.format
          because: the document marks it as a password
    read:
      method: GET
      path: /trees
      query:
        colour:
          attribute: colour
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`data_sources` is `99b10cf8`'
