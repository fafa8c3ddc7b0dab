name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
    attributes:
      area:
        wire: area
        kind: integer
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        description: The area. Read-only; derived from the edges.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'its description says that the server sets it; `area: {default: server}` makes it an argument'
      change_time:
        wire: changeTime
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
      code:
        wire: code
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: Auto-generated. Can be set to keep an old code.
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      filter:
        wire: filter
        kind:
          object: bed_filter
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
      history:
        wire: history
        kind:
          object: bed_history_response
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'the server sets all its properties; `history: {default: server}` makes it an argument'
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
      last_used:
        wire: lastUsed
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'the server records when and by whom the object is changed or used; `last_used: {default: server}` makes it an argument'
        - rule: sent.echoed
          because: a full update may erase what it omits
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      links:
        wire: links
        kind:
          list:
            object: bed_links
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
      node_count:
        wire: nodeCount
        kind: integer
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
      state:
        wire: state
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'it has states that only the server can enter; `state: {default: server}` makes it an argument'
        - rule: sent.echoed
          because: a full update may erase what it omits
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      status:
        wire: status
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - enabled
          - disabled
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      time_created:
        wire: timeCreated
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: sent.echoed
          because: the server records the creation
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
        - rule: plan.creation
          because: 'it records the creation; `time_created: {volatile: true}` lets updates change it'
      valve:
        wire: valve
        kind:
          object: bed_valve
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
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - id
        - last_used
        - state
        - time_created
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    waiting:
      waits:
      - after:
        - create
        - update
        sign:
          attribute: state
        done:
        - ready
        fail:
        - failed
      timeouts:
        create: 1200
        read: 1200
        update: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 16 of the create''s 16 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: attribute.omitted
      because: '`href` is left out: it is a link within the API; `href: {ignore: false}` keeps it'
    - rule: wait.status
      because: '`state`, which only the API sets, may be `creating`'
    - rule: attribute.omitted
      because: '`plant_count` is left to the data source: it counts other objects; `plant_count: {ignore: false}` keeps it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
  garden_path:
    at: /paths
    attributes:
      id:
        wire: id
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      width:
        wire: width
        kind: integer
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
    operations:
      create:
        method: POST
        path: /paths
        body: by_method
      read:
        method: GET
        path: /paths/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /paths/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /paths/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/paths/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /paths` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /paths/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /paths/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /paths/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /paths/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`path` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_plant:
    at: /plants
    attributes:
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
      plant_id:
        wire: plantId
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{plantId}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.server_owned
          because: 'it is the object''s own id; `plant_id: {default: server}` makes it an argument'
    operations:
      create:
        method: POST
        path: /plants
        body: by_method
      read:
        method: GET
        path: /plants/{plantId}
        path_parameters:
          plantId: plant_id
        body: by_method
      update:
        method: PUT
        path: /plants/{plantId}
        path_parameters:
          plantId: plant_id
        body: by_method
        always:
        - plant_id
      delete:
        method: DELETE
        path: /plants/{plantId}
        path_parameters:
          plantId: plant_id
        body: by_method
    import:
    - plant_id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plants/{plantId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plants` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /plants/{plantId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /plants/{plantId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /plants/{plantId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /plants/{plantId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`plant` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`plant_id` fills `{plantId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pond:
    at: /ponds
    attributes:
      id:
        wire: id
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
        - rule: mapping.attribute
          because: the mapping sets `default`
      last_used:
        wire: lastUsed
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality:
          form: timestamp
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: format.date-time
          because: many servers also accept times without a zone or with a space, so values are only compared as instants
        - rule: mapping.attribute
          because: the mapping sets `default`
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
        path: /ponds
        body: by_method
      read:
        method: GET
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ponds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ponds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /ponds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ponds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /ponds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /ponds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pond` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_shed:
    at: /sheds
    attributes:
      created_at:
        wire: createdAt
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: field.waived
          because: it is required only of responses
        - rule: field.server_owned
          because: 'the server records when and by whom the object is changed or used; `created_at: {default: server}` makes it an argument'
        - rule: sent.echoed
          because: a full update may erase what it omits
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      id:
        wire: id
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.waived
          because: it is required only of responses
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {required: true}` makes it an argument'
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
        path: /sheds
        body: by_method
      read:
        method: GET
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - id
        - created_at
      delete:
        method: DELETE
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /sheds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sheds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /sheds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_bed:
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
    attributes:
      area:
        wire: area
        kind: integer
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        description: The area. Read-only; derived from the edges.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'its description says that the server sets it; `area: {default: server}` makes it an argument'
      change_time:
        wire: changeTime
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
      code:
        wire: code
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: Auto-generated. Can be set to keep an old code.
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      filter:
        wire: filter
        kind:
          object: bed_filter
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
      history:
        wire: history
        kind:
          object: bed_history_response
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'the server sets all its properties; `history: {default: server}` makes it an argument'
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
      last_used:
        wire: lastUsed
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'the server records when and by whom the object is changed or used; `last_used: {default: server}` makes it an argument'
        - rule: sent.echoed
          because: a full update may erase what it omits
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      links:
        wire: links
        kind:
          list:
            object: bed_links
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
      node_count:
        wire: nodeCount
        kind: integer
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
      plant_count:
        wire: plantCount
        kind: integer
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'the server counts other objects; `plant_count: {default: server}` makes it an argument'
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      state:
        wire: state
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'it has states that only the server can enter; `state: {default: server}` makes it an argument'
        - rule: sent.echoed
          because: a full update may erase what it omits
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      status:
        wire: status
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - enabled
          - disabled
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      time_created:
        wire: timeCreated
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: sent.echoed
          because: the server records the creation
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
        - rule: plan.creation
          because: 'it records the creation; `time_created: {volatile: true}` lets updates change it'
      valve:
        wire: valve
        kind:
          object: bed_valve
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
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_path:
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
    attributes: garden_path
    read:
      method: GET
      path: /paths/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_plant:
    lookup: one
    arguments:
      plant_id:
        wire: plantId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_plant
    read:
      method: GET
      path: /plants/{plantId}
      path_parameters:
        plantId: plant_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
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
      path: /ponds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_shed:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
objects:
  bed_filter:
    created_by:
      wire: createdBy
      kind: string
      presence: optional_computed
      plan: keeps_prior_value
      sent: always
      returned: always
      equality: exact
      reasons:
      - rule: presence.optional_in_answer
        because: it is optional in requests, and responses return the server's value if it is omitted
    text:
      wire: text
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
  bed_history_response:
    created_by:
      wire: createdBy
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
    created_by_email:
      wire: createdByEmail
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
    updated_date_time:
      wire: updatedDateTime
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
  bed_links:
    title:
      wire: title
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
    url:
      wire: url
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
  bed_valve:
    flow:
      wire: flow
      kind: integer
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
    id:
      wire: id
      kind: string
      presence: optional_computed
      plan: keeps_prior_value
      sent: always
      returned: always
      equality: exact
      reasons:
      - rule: presence.optional_in_answer
        because: it is optional in requests, and responses return the server's value if it is omitted
    last_seen_at:
      wire: lastSeenAt
      kind: string
      presence: computed
      plan: changes_on_update
      sent: always
      returned: always
      equality: exact
      handling:
        sent_back: true
      reasons:
      - rule: presence.answer_only
        because: no request accepts it
      - rule: plan.volatile
        because: an update of the object may change it
      - rule: field.server_owned
        because: 'the server records when and by whom the object is changed or used; `last_seen_at: {default: server}` makes it an argument'
      - rule: sent.back
        because: an update that replaces its object sends it as the server has it
skipped:
- subject: garden_bed
  reason: '`href` is left out: it is a link within the API; `href: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_bed
  reason: '`plant_count` is left to the data source: it counts other objects; `plant_count: {ignore: false}` keeps it'
  deliberate: true
