name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_flag:
    at: /flags
    attributes:
      colour:
        wire: colour
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      depth:
        wire: depth
        kind: number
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
          because: it fills the path parameter `{flagId}`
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
    operations:
      create:
        method: POST
        path: /flags
        body: by_method
      read:
        method: GET
        path: /flags/{flagId}
        path_parameters:
          flagId: id
        body: by_method
      update:
        method: PATCH
        path: /flags/{flagId}
        path_parameters:
          flagId: id
        body: json_patch
        wraps: patch
      delete:
        method: POST
        path: /flags/{flagId}:delete
        path_parameters:
          flagId: id
        body:
          only:
          - colour
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/flags/{flagId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /flags` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /flags/{flagId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /flags/{flagId}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.verb
      because: '`POST /flags/{flagId}:delete` scores 5: POST on an action path of the item (5)'
    - rule: name.noun
      because: '`flag` is the last noun of its path'
    - rule: update.wrap
      because: the request is an envelope around `patch`
    - rule: identity.path_parameter
      because: '`id` fills `{flagId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pool:
    at: /pools
    attributes:
      colour:
        wire: colour
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      depth:
        wire: depth
        kind: number
        presence: optional_computed
        plan: keeps_prior_value
        sent: never
        returned: always
        reset: server
        equality: exact
        handling:
          reset_by_follow_up: true
        reasons:
        - rule: presence.derived
          because: it is optional in requests, and responses mark it read-only
        - rule: removal.filled_in
          because: the server derives it or adds the creator, so removing it lets the server choose again
        - rule: mapping.then
          because: '`PUT /pools/{poolId}/depth` sets it'
        - rule: removal.follow_up
          because: a follow-up request updates it, so removing it resets it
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
          because: it fills the path parameter `{poolId}`
      note:
        wire: note
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        clear: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `clear`
    operations:
      create:
        method: POST
        path: /pools
        body: by_method
      read:
        method: GET
        path: /pools/{poolId}
        path_parameters:
          poolId: id
        body: by_method
      update:
        method: PATCH
        path: /pools/{poolId}
        path_parameters:
          poolId: id
        body: by_method
        mask:
          joined: update_mask
        always:
        - colour
      delete:
        method: POST
        path: /pools/{poolId}/remove
        path_parameters:
          poolId: id
        body: none
      then:
      - when: either
        call:
          method: PUT
          path: /pools/{poolId}/depth
          path_parameters:
            poolId: id
          body:
            only:
            - depth
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pools/{poolId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pools` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pools/{poolId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /pools/{poolId}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.verb
      because: '`POST /pools/{poolId}/remove` scores 5: POST on an action path of the item (5)'
    - rule: name.noun
      because: '`pool` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{poolId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`then` is `4e95029e`'
data_sources:
  garden_flag:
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
    attributes: garden_flag
    read:
      method: GET
      path: /flags/{flagId}
      path_parameters:
        flagId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_pool:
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
    attributes: garden_pool
    read:
      method: GET
      path: /pools/{poolId}
      path_parameters:
        poolId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
