name: edge
registry: acme/edge
version: 0.1.0
title: Edge
endpoint:
  default: ''
  environment: EDGE_ENDPOINT
resources:
  edge_network:
    at: /v1/cdns
    attributes:
      best_name:
        wire: betterName
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.extension
          because: a vendor extension marks it as immutable
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: extension
          because: '`x-terraform-force-new` specifies it'
        - rule: extension
          because: '`x-terraform-field-name` specifies it'
      code:
        wire: code
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: identity.path_parameter
          because: it fills the path parameter `{cdn_id}`
        - rule: extension
          because: '`x-terraform-id` specifies it'
      hostnames:
        wire: hostnames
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
        - rule: extension
          because: '`x-terraform-ignore-order` specifies it'
      id:
        wire: id
        kind: integer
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
      label:
        wire: label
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
        - rule: replace.extension
          because: a vendor extension marks it as immutable
        - rule: extension
          because: '`x-terraform-immutable` specifies it'
      ports:
        wire: ports
        kind:
          set: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.set
          because: the document forbids duplicates
        - rule: extension
          because: '`x-kubernetes-list-type` specifies it'
      region:
        wire: region
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: extension
          because: '`x-terraform-computed` specifies it'
        - rule: request.needs
          because: the update's body requires it
      request:
        wire: X-Request-ID
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`POST /v1/cdns` requires it'
      size:
        wire: size
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.extension
          because: a vendor extension marks it as immutable
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: extension
          because: '`x-google-immutable` specifies it'
      template:
        wire: template
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: json
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the schema allows any value
        - rule: extension
          because: '`x-kubernetes-embedded-resource` specifies it'
      token_count:
        wire: token_count
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: extension
          because: '`x-terraform-sensitive` specifies it'
    operations:
      create:
        method: POST
        path: /v1/cdns
        headers:
          X-Request-ID:
            attribute: request
        body: by_method
      read:
        method: GET
        path: /v1/cdns/{cdn_id}
        path_parameters:
          cdn_id: code
        body: by_method
      update:
        method: PUT
        path: /v1/cdns/{cdn_id}
        path_parameters:
          cdn_id: code
        body: by_method
      delete:
        method: DELETE
        path: /v1/cdns/{cdn_id}
        path_parameters:
          cdn_id: code
        body: by_method
    import:
    - code
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{cdn_id}`, so `code` fills it
      confidence: medium
      alternatives:
      - 'id: code'
      - 'id: best_name'
      - 'id: id'
    reasons:
    - rule: group.item
      because: '`/v1/cdns/{cdn_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /v1/cdns` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /v1/cdns/{cdn_id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /v1/cdns/{cdn_id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /v1/cdns/{cdn_id}` scores 8: PUT on the item with 10 of the create''s 10 fields (8)'
    - rule: delete.item
      because: '`DELETE /v1/cdns/{cdn_id}` scores 10: DELETE on the item (10)'
    - rule: extension
      because: '`x-terraform-resource-name` specifies it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`code` fills `{cdn_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`extensions` is `937ad5b9`'
data_sources:
  edge_network:
    lookup: one
    arguments:
      code:
        wire: code
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: edge_network
    read:
      method: GET
      path: /v1/cdns/{cdn_id}
      path_parameters:
        cdn_id: code
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`extensions` is `937ad5b9`'
