name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example.com
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
    attributes:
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
      reason:
        wire: reason
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: presence.delete_only
          because: 'the delete request requires it; `delete: {body: none}` turns this off'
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
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body:
          fixed: '{"bed_id":"{id}","confirm":"yes","reason":"{reason}"}'
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: request.delete_body
      because: 'the delete sends the properties that its body requires; `delete: {body: none}` turns this off'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_bell:
    at: /bells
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
      tower_id:
        wire: /tower/id
        sent_at: /tower/{type=tower_reference}/id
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
        - rule: field.reference
          because: requests require its `id` and `type`
        - rule: field.reference
          because: it refers to other objects by id
      type:
        wire: type
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - hand_bell
          - tower_bell
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: request.tag
          because: 'the request requires it, and only a base schema calls it read-only; `computed: true` turns this off'
    operations:
      create:
        method: POST
        path: /bells
        body: by_method
      read:
        method: GET
        path: /bells/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /bells/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /bells/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/bells/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /bells` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /bells/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /bells/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /bells/{id}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /bells/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bell` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_gate:
    at: /gates
    attributes:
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
        path: /gates
        body: by_method
      read:
        method: GET
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /gates/{id}
        path_parameters:
          id: id
        body:
          fixed: '{"data":{"id":"{id}","type":"gates"}}'
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gates/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gates` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gates/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gates/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /gates/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /gates/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`gate` is the last noun of its path'
    - rule: request.delete_body
      because: 'the delete sends the properties that its body requires; `delete: {body: none}` turns this off'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_label:
    at: /labels
    description: A label
    attributes:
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
        path: /labels
        query:
          colour:
            attribute: colour
          name:
            attribute: name
        body: none
      read:
        method: GET
        path: /labels/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /labels/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /labels/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: parameters.unused
      because: '`POST /labels` has no body, and its optional parameters cannot be set'
      confidence: medium
      alternatives:
      - 'parameters: ["pretty"]'
    reasons:
    - rule: group.item
      because: '`/labels/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /labels` scores 6: POST without a body on the collection (4), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /labels/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /labels/{id}` scores 9: PATCH on the item with 0 of the create''s 0 fields (9)'
    - rule: delete.item
      because: '`DELETE /labels/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`label` is the last noun of its path'
    - rule: request.query_values
      because: 'the create takes the object''s values in its query; `create: {body: none}` turns this off'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
  garden_lamp:
    at: /lamps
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
      type:
        wire: type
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
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /lamps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /lamps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pond:
    at: /ponds
    attributes:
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
        body: json_patch
        media_type: application/json-patch+json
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
      because: '`POST /ponds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ponds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /ponds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /ponds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pond` is the last noun of its path'
    - rule: request.json_patch
      because: 'the update takes only a JSON Patch; `update: {body: full}` turns this off'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pot:
    at: /pots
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      type:
        wire: type
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        description: Must be `clay` or `tin`.
        reasons:
        - rule: presence.required
          because: the create request requires it
    operations:
      create:
        method: POST
        path: /pots
        body: by_method
      read:
        method: GET
        path: /pots/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /pots/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /pots/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pots/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pots` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /pots/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pots/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /pots/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /pots/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pot` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_seed:
    at: /seeds
    attributes:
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
        path: /seeds
        body: by_method
        wraps: /0
        unwraps: /0
      read:
        method: GET
        path: /seeds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /seeds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /seeds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: create.paired
      because: only their schemas join `POST /seeds` and its other operations
      confidence: medium
      alternatives:
      - 'create: POST /seeds'
    reasons:
    - rule: operations.paired
      because: '{"create":{"call":"POST /seeds","unwrap":"/0","wrap":"/0"},"delete":{"call":"DELETE /seeds/{id}"},"read":{"call":"GET /seeds/{id}"},"update":{"call":"PUT /seeds/{id}"}}'
    - rule: create.evidence
      because: the read has the fields of `POST /seeds`, and the delete takes their key
    - rule: name.noun
      because: '`seed` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `/0`
    - rule: create.unwrap
      because: the response is an envelope around `/0`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_shed:
    at: /sheds
    attributes:
      colour:
        wire: colour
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
      size:
        wire: size
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: request.needs
          because: the update's body requires it
        - rule: presence.required_in_update
          because: 'every update requires it, and no read returns it; `optional: true` turns this off'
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
      because: '`PUT /sheds/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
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
  garden_vane:
    at: /vanes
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      type:
        wire: type
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        default:
          string: wind_vane
        description: The value should always be `wind_vane`.
        reasons:
        - rule: presence.required_default
          because: requests require it, and the document specifies a default
        - rule: default.tag
          because: 'its description gives it the value `wind_vane`; `required: true` turns this off'
    operations:
      create:
        method: POST
        path: /vanes
        body: by_method
      read:
        method: GET
        path: /vanes/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /vanes/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /vanes/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/vanes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /vanes` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /vanes/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /vanes/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /vanes/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /vanes/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`vane` is the last noun of its path'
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_bell:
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
    attributes: garden_bell
    read:
      method: GET
      path: /bells/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_gate:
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
    attributes: garden_gate
    read:
      method: GET
      path: /gates/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_label:
    description: A label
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
    attributes: garden_label
    read:
      method: GET
      path: /labels/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
  garden_lamp:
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
    attributes: garden_lamp
    read:
      method: GET
      path: /lamps/{id}
      path_parameters:
        id: id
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
  garden_pot:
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
    attributes: garden_pot
    read:
      method: GET
      path: /pots/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_seed:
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
    attributes: garden_seed
    read:
      method: GET
      path: /seeds/{id}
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
        kind: string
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
  garden_vane:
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
    attributes: garden_vane
    read:
      method: GET
      path: /vanes/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
