name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_role:
    at: /roles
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
      policies:
        wire: policies
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: unordered
        description: Use "token_policies" instead.
        deprecated: The API's document marks it as deprecated.
        alias_of: token_policies
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.unordered
          because: servers often reorder collections of this name
        - rule: sent.alias
          because: it is deprecated, and its description names `token_policies`
      strict:
        wire: strict
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        description: Ignored unless `token_policies` is set.
        deprecated: The API's document marks it as deprecated.
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.flag
          because: removing it restores the server's default, or else false
      title:
        wire: title
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        description: The name that earlier versions showed.
        deprecated: The API's document marks it as deprecated.
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      token_policies:
        wire: token_policies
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
    operations:
      create:
        method: POST
        path: /roles
        body: by_method
      read:
        method: GET
        path: /roles/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /roles/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /roles/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/roles/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /roles` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /roles/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /roles/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /roles/{id}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /roles/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`role` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_role:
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
    attributes: acme_role
    read:
      method: GET
      path: /roles/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
