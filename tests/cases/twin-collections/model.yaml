name: acme
registry: acme/acme
version: 0.1.0
title: Presets
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_clerk_preset:
    at: /clerks/{clerkId}/presets
    description: List the presets of a clerk
    attributes:
      clerk_id:
        wire: clerkId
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
          because: it fills the create's path parameter `{clerkId}`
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
          because: it fills the path parameter `{presetId}`
      label:
        wire: label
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
        path: /clerks/{clerkId}/presets
        path_parameters:
          clerkId: clerk_id
        body: by_method
      read:
        method: GET
        path: /clerks/{clerkId}/presets
        path_parameters:
          clerkId: clerk_id
        body: by_method
        among:
          id: id
      update:
        method: PUT
        path: /clerks/presets/{presetId}
        path_parameters:
          presetId: id
        body: by_method
      delete:
        method: DELETE
        path: /clerks/presets/{presetId}
        path_parameters:
          presetId: id
        body: by_method
      list:
        method: GET
        path: /clerks/{clerkId}/presets
        path_parameters:
          clerkId: clerk_id
        body: by_method
    import:
    - clerk_id
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /clerks/{clerkId}/presets` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /clerks/{clerkId}/presets"}'
    reasons:
    - rule: create.evidence
      because: '`POST /clerks/{clerkId}/presets` creates the `preset` and yields the `presetId` that its other operations need'
    - rule: delete.evidence
      because: '`DELETE /clerks/presets/{presetId}` scores 8: same noun and object (6), named for this step (+1), DELETE (+1)'
    - rule: list.evidence
      because: '`GET /clerks/{clerkId}/presets` scores 11: same collection (10), named for this step (+1)'
    - rule: update.evidence
      because: '`PUT /clerks/presets/{presetId}` scores 8: same noun and object (6), named for this step (+1), accepts 2 of the create''s 3 fields (+1)'
    - rule: name.group
      because: '`clerk_preset` begins with the group of its path'
    - rule: read.list
      because: no operation reads a single object, and `GET /clerks/{clerkId}/presets` lists all of them
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{presetId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /clerks/{clerkId}/presets` contain the ids of their objects
    - rule: page.noun
      because: the document calls it `preset`
    - rule: page.borrowed
      because: its description is the title of an operation
  acme_shop_preset:
    at: /shops/{shopId}/presets
    description: List the presets of a shop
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
          because: it fills the path parameter `{presetId}`
      label:
        wire: label
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      shop_id:
        wire: shopId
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
          because: it fills the create's path parameter `{shopId}`
    operations:
      create:
        method: POST
        path: /shops/{shopId}/presets
        path_parameters:
          shopId: shop_id
        body: by_method
      read:
        method: GET
        path: /shops/{shopId}/presets
        path_parameters:
          shopId: shop_id
        body: by_method
        among:
          id: id
      update:
        method: PUT
        path: /shops/presets/{presetId}
        path_parameters:
          presetId: id
        body: by_method
      delete:
        method: DELETE
        path: /shops/presets/{presetId}
        path_parameters:
          presetId: id
        body: by_method
      list:
        method: GET
        path: /shops/{shopId}/presets
        path_parameters:
          shopId: shop_id
        body: by_method
    import:
    - shop_id
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /shops/{shopId}/presets` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /shops/{shopId}/presets"}'
    reasons:
    - rule: create.evidence
      because: '`POST /shops/{shopId}/presets` creates the `preset` and yields the `presetId` that its other operations need'
    - rule: delete.evidence
      because: '`DELETE /shops/presets/{presetId}` scores 8: same noun and object (6), named for this step (+1), DELETE (+1)'
    - rule: list.evidence
      because: '`GET /shops/{shopId}/presets` scores 11: same collection (10), named for this step (+1)'
    - rule: update.evidence
      because: '`PUT /shops/presets/{presetId}` scores 8: same noun and object (6), named for this step (+1), accepts 2 of the create''s 3 fields (+1)'
    - rule: name.group
      because: '`shop_preset` begins with the group of its path'
    - rule: read.list
      because: no operation reads a single object, and `GET /shops/{shopId}/presets` lists all of them
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{presetId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /shops/{shopId}/presets` contain the ids of their objects
    - rule: page.noun
      because: the document calls it `preset`
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_clerk_preset:
    description: List the presets of a clerk
    lookup: one
    arguments:
      clerk_id:
        wire: clerkId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      label:
        wire: label
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes:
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
      label:
        wire: label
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
      path: /clerks/{clerkId}/presets
      path_parameters:
        clerkId: clerk_id
      body: by_method
      among:
        label: label
    reasons:
    - rule: data_source.search.name
      because: '`GET /clerks/{clerkId}/presets` returns the `label` of all objects'
    - rule: page.borrowed
      because: its description is the title of an operation
  acme_clerk_presets:
    description: List the presets of a clerk
    lookup:
      many: presets
    arguments:
      clerk_id:
        wire: clerkId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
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
      label:
        wire: label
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
      path: /clerks/{clerkId}/presets
      path_parameters:
        clerkId: clerk_id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  acme_shop_preset:
    description: List the presets of a shop
    lookup: one
    arguments:
      label:
        wire: label
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      shop_id:
        wire: shopId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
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
      label:
        wire: label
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
      path: /shops/{shopId}/presets
      path_parameters:
        shopId: shop_id
      body: by_method
      among:
        label: label
    reasons:
    - rule: data_source.search.name
      because: '`GET /shops/{shopId}/presets` returns the `label` of all objects'
    - rule: page.borrowed
      because: its description is the title of an operation
  acme_shop_presets:
    description: List the presets of a shop
    lookup:
      many: presets
    arguments:
      shop_id:
        wire: shopId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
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
      label:
        wire: label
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
      path: /shops/{shopId}/presets
      path_parameters:
        shopId: shop_id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
