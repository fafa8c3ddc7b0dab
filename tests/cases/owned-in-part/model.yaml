name: box
registry: acme/box
version: 0.1.0
title: Box
endpoint:
  default: ''
  environment: BOX_ENDPOINT
resources:
  box_instance:
    at: /instances
    attributes:
      config:
        wire: config
        kind:
          map: string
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
          because: the mapping sets `own`
      devices:
        wire: devices
        kind:
          list:
            object:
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
              path:
                wire: path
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
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality:
          matched_by: name
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.matched
          because: its elements have a key, which matches them when a response reorders them
        - rule: mapping.attribute
          because: the mapping sets `own`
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
          because: it fills the path parameter `{instanceId}`
      labels:
        wire: tags
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: unordered
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.unordered
          because: servers often reorder collections of this name
        - rule: mapping.attribute
          because: the mapping sets `own`, `rename`
      title:
        wire: title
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
        path: /instances
        body: by_method
      read:
        method: GET
        path: /instances/{instanceId}
        path_parameters:
          instanceId: id
        body: by_method
      update:
        method: PUT
        path: /instances/{instanceId}
        path_parameters:
          instanceId: id
        body: by_method
      delete:
        method: DELETE
        path: /instances/{instanceId}
        path_parameters:
          instanceId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    owns_listed:
    - config
    - devices
    - labels
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/instances/{instanceId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /instances` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /instances/{instanceId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /instances/{instanceId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /instances/{instanceId}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /instances/{instanceId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`instance` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{instanceId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  box_instance:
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
    attributes: box_instance
    read:
      method: GET
      path: /instances/{instanceId}
      path_parameters:
        instanceId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`attributes` is `ca2a1fe3`'
