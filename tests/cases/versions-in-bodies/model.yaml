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
          because: it fills the path parameter `{bedId}`
      lock_version:
        wire: lockVersion
        kind: integer
        presence: computed
        plan: changes_on_update
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: plan.touched_name
          because: servers set properties of this name on every update, although requests list it
        - rule: sent.on_update
          because: only the update request accepts it, so an update follows the create
        - rule: request.needs
          because: the update's body requires it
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
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      update:
        method: PUT
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
        if_match:
          field: lock_version
      delete:
        method: DELETE
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{bedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: update.version_field
      because: updates require it, the create does not accept it, and responses return it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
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
          because: it fills the path parameter `{potId}`
      meta:
        wire: meta
        kind:
          object:
            mark:
              wire: mark
              kind: string
              presence: computed
              plan: changes_on_update
              sent: never
              returned: always
              equality: exact
              reasons:
              - rule: presence.answer_only
                because: no request accepts it
              - rule: plan.volatile
                because: an update of the object may change it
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
        path: /pots
        body: by_method
      read:
        method: GET
        path: /pots/{potId}
        path_parameters:
          potId: id
        body: by_method
      update:
        method: PATCH
        path: /pots/{potId}
        path_parameters:
          potId: id
        body: by_method
        if_match:
          field: meta.mark
        always:
        - name
      delete:
        method: DELETE
        path: /pots/{potId}
        path_parameters:
          potId: id
        body: by_method
        if_match: known
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pots/{potId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pots` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pots/{potId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /pots/{potId}` scores 9: PATCH on the item with 3 of the create''s 3 fields (9)'
    - rule: delete.item
      because: '`DELETE /pots/{potId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pot` is the last noun of its path'
    - rule: update.version_field
      because: the mapping sets it
    - rule: call.if_match
      because: '`DELETE /pots/{potId}` takes `If-Match`'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{potId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`etag` is `a44bc5a0`'
  garden_tool:
    at: /tools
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
          because: it fills the path parameter `{toolId}`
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
      version:
        wire: version
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        description: That of the tool.
        reasons:
        - rule: presence.required
          because: the create request requires it
    operations:
      create:
        method: POST
        path: /tools
        body: by_method
      read:
        method: GET
        path: /tools/{toolId}
        path_parameters:
          toolId: id
        body: by_method
      update:
        method: PUT
        path: /tools/{toolId}
        path_parameters:
          toolId: id
        body: by_method
      delete:
        method: DELETE
        path: /tools/{toolId}
        path_parameters:
          toolId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/tools/{toolId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /tools` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /tools/{toolId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /tools/{toolId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /tools/{toolId}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /tools/{toolId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tool` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{toolId}`'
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
      path: /beds/{bedId}
      path_parameters:
        bedId: id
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
      path: /pots/{potId}
      path_parameters:
        potId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_tool:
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
    attributes: garden_tool
    read:
      method: GET
      path: /tools/{toolId}
      path_parameters:
        toolId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
