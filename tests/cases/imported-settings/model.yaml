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
      motto:
        wire: motto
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
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_settings:
    at: /settings
    attributes:
      gate:
        wire: gate
        kind:
          object:
            sign:
              wire: sign
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              clear: empty
              reset: server
              equality: exact
              reasons:
              - rule: presence.imported_setting
                because: 'a setting that was never configured keeps its value; `gate.sign: {optional: true}` clears it'
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.imported_setting
          because: 'a setting that was never configured keeps its value; `gate: {optional: true}` clears it'
      hours:
        wire: hours
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset:
          to:
            number: '8'
        equality: exact
        handling:
          keeps_imported: true
        description: The API's default is `8`.
        reasons:
        - rule: presence.server_default
          because: the document specifies a default, which the server fills in
        - rule: removal.default
          because: removing it restores the documented default
        - rule: removal.keeps_imported
          because: after an import, the value that the setting has counts as its default
      keepers:
        wire: keepers
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.imported_setting
          because: 'a setting that was never configured keeps its value; `keepers: {optional: true}` clears it'
      motto:
        wire: motto
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        clear: empty
        reset: server
        equality: exact
        reasons:
        - rule: presence.imported_setting
          because: 'a setting that was never configured keeps its value; `motto: {optional: true}` clears it'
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
        - rule: mapping.attribute
          because: the mapping sets `optional`
    operations:
      create:
        method: PATCH
        path: /settings
        body: by_method
      read:
        method: GET
        path: /settings
        body: by_method
      update:
        method: PATCH
        path: /settings
        body: by_method
    import: []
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
      because: '`PATCH /settings` scores 5: PATCH on the singleton (5)'
    - rule: read.singleton
      because: '`GET /settings` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PATCH /settings` scores 5: PATCH on the singleton (5)'
    - rule: name.noun
      because: '`settings` is the last noun of its path'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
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
  garden_settings:
    lookup: one
    arguments: {}
    attributes: garden_settings
    read:
      method: GET
      path: /settings
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
