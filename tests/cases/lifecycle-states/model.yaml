name: yard
registry: acme/yard
version: 0.1.0
title: Yard
endpoint:
  default: ''
  environment: YARD_ENDPOINT
resources:
  yard_cart:
    at: /carts
    attributes:
      backup_status:
        wire: backup_status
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
      engine_id:
        wire: /engine/id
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
        - rule: field.kept
          because: it is read from `engine.id`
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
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
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /carts
        body: by_method
      read:
        method: GET
        path: /carts/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /carts/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/carts/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /carts` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /carts/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /carts/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`cart` is the last noun of its path'
    - rule: attribute.omitted
      because: '`engine` is left out: it is a copy of another object; `engine: {ignore: false}` keeps it'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.reference
      because: '`engine_id` has the schema of `yard_engine`'
  yard_engine:
    at: /engines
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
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
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      status:
        wire: status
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
    operations:
      create:
        method: POST
        path: /engines
        body: by_method
      read:
        method: GET
        path: /engines/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /engines/{id}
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
        sign:
          attribute: status
        done:
        - running
        - terminated
      timeouts:
        create: 1200
        read: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/engines/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /engines` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /engines/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /engines/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`engine` is the last noun of its path'
    - rule: wait.status
      because: '`status`, which only the API sets, may be `provisioning`'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
  yard_kiln:
    at: /kilns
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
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
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      status:
        wire: status
        kind:
          object:
            phase:
              wire: phase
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
    operations:
      create:
        method: POST
        path: /kilns
        body: by_method
      read:
        method: GET
        path: /kilns/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /kilns/{id}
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
        sign:
          attribute: status.phase
        done:
        - PENDING_ACCEPT
        - READY
        fail:
        - FAILED
      timeouts:
        create: 1200
        read: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/kilns/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /kilns` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /kilns/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /kilns/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`kiln` is the last noun of its path'
    - rule: wait.status
      because: '`status.phase`, which only the API sets, may be `PROVISIONING`'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
  yard_press:
    at: /presses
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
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
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      state:
        wire: state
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
    operations:
      create:
        method: POST
        path: /presses
        body: by_method
      read:
        method: GET
        path: /presses/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /presses/{id}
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
        sign:
          attribute: state
        done:
        - STATE_HEALTHY
      timeouts:
        create: 1200
        read: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/presses/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /presses` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /presses/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /presses/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`press` is the last noun of its path'
    - rule: wait.status
      because: '`state`, which only the API sets, may be `STATE_CREATING`'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
  yard_sluice:
    at: /sluices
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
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
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      state:
        wire: state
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
    operations:
      create:
        method: POST
        path: /sluices
        body: by_method
      read:
        method: GET
        path: /sluices/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sluices/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    soft_delete:
      field: /state
      values:
      - DEPROVISIONED
    waiting:
      waits:
      - after:
        - create
        sign:
          attribute: state
        done:
        - PROVISIONED
        fail:
        - NOT_PROVISIONED
        - DEPROVISIONED
      - after:
        - delete
        sign: gone
      timeouts:
        create: 1200
        read: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sluices/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sluices` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sluices/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /sluices/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`sluice` is the last noun of its path'
    - rule: destroy.soft
      because: '`state` marks a deleted object; `soft_delete: none` turns this off'
    - rule: wait.status
      because: '`state`, which only the API sets, may be `PROVISIONING`'
    - rule: wait.gone
      because: '`state` may be `DEPROVISIONING`, so a deletion takes time'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
  yard_zone:
    at: /zones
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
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
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      status:
        wire: status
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
    operations:
      create:
        method: POST
        path: /zones
        body: by_method
      read:
        method: GET
        path: /zones/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /zones/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/zones/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /zones` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /zones/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /zones/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`zone` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  yard_cart:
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
    attributes: yard_cart
    read:
      method: GET
      path: /carts/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_engine:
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
    attributes: yard_engine
    read:
      method: GET
      path: /engines/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_kiln:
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
    attributes: yard_kiln
    read:
      method: GET
      path: /kilns/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_press:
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
    attributes: yard_press
    read:
      method: GET
      path: /presses/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_sluice:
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
    attributes: yard_sluice
    read:
      method: GET
      path: /sluices/{id}
      path_parameters:
        id: id
      body: by_method
    soft_delete:
      field: /state
      values:
      - DEPROVISIONED
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_zone:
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
    attributes: yard_zone
    read:
      method: GET
      path: /zones/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
references:
  yard_cart:
    engine_id:
      resource: yard_engine
      attribute: id
      evidence: schema
skipped:
- subject: POST /engines/{id}/start
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
- subject: yard_cart
  reason: '`engine` is left out: it is a copy of another object; `engine: {ignore: false}` keeps it'
  deliberate: true
