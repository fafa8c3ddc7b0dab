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
      notify:
        wire: notify
        kind: boolean
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        reset: server
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: removal.flag
          because: removing it restores the server's default, or else false
    operations:
      create:
        method: POST
        path: /beds
        body:
          fixed: '{"bed":"{*}","notify":"{notify}"}'
        wraps: /bed
        unwraps: /bed
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /bed
      update:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: id
        body:
          fixed: '{"bed":"{*}","notify":"{notify}"}'
        wraps: /bed
        unwraps: /bed
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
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
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: envelope.named
      because: 'the read''s response has the object in `bed` (left out beside it: `elapsed`); `read: {unwrap: ""}` turns this off'
    - rule: envelope.named
      because: 'the create request has the object in `bed` (sent beside it: `notify`); `create: {wrap: ""}` turns this off'
    - rule: envelope.named
      because: 'the update request has the object in `bed` (sent beside it: `notify`); `update: {wrap: ""}` turns this off'
    - rule: create.wrap
      because: the request is an envelope around `/bed`
    - rule: create.unwrap
      because: the response is an envelope around `/bed`
    - rule: read.unwrap
      because: the response is an envelope around `/bed`
    - rule: update.wrap
      because: the request is an envelope around `/bed`
    - rule: update.unwrap
      because: the response is an envelope around `/bed`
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
      comment:
        wire: comment
        kind: string
        presence: optional
        plan: as_configured
        sent: on_update
        returned: never
        reset: server
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sent.on_update
          because: only the update request accepts it, so an update follows the create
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
        wraps: gate
        unwraps: /gate
      read:
        method: GET
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /gate
      update:
        method: PUT
        path: /gates/{id}
        path_parameters:
          id: id
        body:
          fixed: '{"comment":"{comment}","gate":"{*}","mode":"merge"}'
        wraps: /gate
        unwraps: /gate
      delete:
        method: DELETE
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: create.paired
      because: only their schemas join `POST /gates` and its other operations
      confidence: medium
      alternatives:
      - 'create: POST /gates'
    reasons:
    - rule: group.item
      because: '`/gates/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gates` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gates/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gates/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /gates/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`gate` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"call":"POST /gates","unwrap":"gate","wrap":"gate"},"delete":{"call":"DELETE /gates/{id}"},"read":{"call":"GET /gates/{id}","unwrap":"gate"},"update":{"call":"PUT /gates/{id}","unwrap":"gate","wrap":"gate"}}'
    - rule: create.wrap
      because: the request is an envelope around `gate`
    - rule: create.unwrap
      because: the response is an envelope around `/gate`
    - rule: read.unwrap
      because: the response is an envelope around `/gate`
    - rule: update.wrap
      because: the request is an envelope around `/gate`
    - rule: update.unwrap
      because: the response is an envelope around `/gate`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pump_config:
    at: /pump_configs
    attributes:
      config:
        wire: config
        kind:
          object:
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
            speed:
              wire: speed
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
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
        path: /pump_configs
        body: by_method
      read:
        method: GET
        path: /pump_configs/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /pump_configs/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /pump_configs/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pump_configs/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pump_configs` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /pump_configs/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pump_configs/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /pump_configs/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /pump_configs/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pump_config` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_signal_route:
    at: /signal_routes
    attributes:
      horn:
        wire: horn
        kind:
          object:
            kind:
              wire: kind
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: horn
              reasons:
              - rule: presence.tells_apart
                because: its value selects the object's variant
            pitch:
              wire: pitch
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        reasons:
        - rule: presence.form
          because: another variant may be set instead
        - rule: kind.variant
          because: it is one of the object's variants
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
      letter:
        wire: letter
        kind:
          object:
            address:
              wire: address
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
            kind:
              wire: kind
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: letter
              reasons:
              - rule: presence.tells_apart
                because: its value selects the object's variant
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        reasons:
        - rule: presence.form
          because: another variant may be set instead
        - rule: kind.variant
          because: it is one of the object's variants
    operations:
      create:
        method: POST
        path: /signal_routes
        body: by_method
        wraps: signal_route
        unwraps: /signal_route
      read:
        method: GET
        path: /signal_routes/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /signal_route
      update:
        method: PUT
        path: /signal_routes/{id}
        path_parameters:
          id: id
        body: by_method
        wraps: signal_route
        unwraps: /signal_route
      delete:
        method: DELETE
        path: /signal_routes/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/signal_routes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /signal_routes` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /signal_routes/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /signal_routes/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /signal_routes/{id}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /signal_routes/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`signal_route` is the last noun of its path'
    - rule: envelope.named
      because: 'the read''s response has the object in `signal_route`; `read: {unwrap: ""}` turns this off'
    - rule: envelope.named
      because: 'the create request has the object in `signal_route`; `create: {wrap: ""}` turns this off'
    - rule: envelope.named
      because: 'the update request has the object in `signal_route`; `update: {wrap: ""}` turns this off'
    - rule: create.wrap
      because: the request is an envelope around `signal_route`
    - rule: create.unwrap
      because: the response is an envelope around `/signal_route`
    - rule: read.unwrap
      because: the response is an envelope around `/signal_route`
    - rule: update.wrap
      because: the request is an envelope around `signal_route`
    - rule: update.unwrap
      because: the response is an envelope around `/signal_route`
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
      unwraps: /bed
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
      unwraps: /gate
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_pump_config:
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
    attributes: garden_pump_config
    read:
      method: GET
      path: /pump_configs/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_signal_route:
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
    attributes: garden_signal_route
    read:
      method: GET
      path: /signal_routes/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /signal_route
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
