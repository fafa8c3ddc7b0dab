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
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: replace.extension
          because: a vendor extension says that it cannot be changed
        - rule: extension
          because: '`x-terraform-force-new` says so'
        - rule: extension
          because: '`x-terraform-field-name` says so'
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
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
        - rule: identity.path_parameter
          because: '`{cdn_id}` of the path is filled from it'
        - rule: extension
          because: '`x-terraform-id` says so'
      hostnames:
        wire: hostnames
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: extension
          because: '`x-terraform-ignore-order` says so'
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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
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
          because: the request that makes the object requires it
        - rule: replace.extension
          because: a vendor extension says that it cannot be changed
        - rule: extension
          because: '`x-terraform-immutable` says so'
      ports:
        wire: ports
        kind:
          set: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.set
          because: the document forbids duplicates
        - rule: extension
          because: '`x-kubernetes-list-type` says so'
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
          because: the request that makes the object requires it
        - rule: extension
          because: '`x-terraform-computed` says so'
        - rule: request.needs
          because: the update's body requires it
      request:
        wire: X-Request-ID
        kind: string
        presence: required
        plan: as_configured
        replaces: true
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
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: replace.extension
          because: a vendor extension says that it cannot be changed
        - rule: extension
          because: '`x-google-immutable` says so'
      template:
        wire: template
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: json
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: kind.json
          because: the schema allows any value
        - rule: extension
          because: '`x-kubernetes-embedded-resource` says so'
      token_count:
        wire: token_count
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: extension
          because: '`x-terraform-sensitive` says so'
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
      because: '`POST /v1/cdns` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /v1/cdns/{cdn_id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /v1/cdns/{cdn_id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /v1/cdns/{cdn_id}` scores 8: PUT on the item with 10 of the create''s 10 fields (8)'
    - rule: delete.item
      because: '`DELETE /v1/cdns/{cdn_id}` scores 10: DELETE on the item (10)'
    - rule: extension
      because: '`x-terraform-resource-name` says so'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`code` fills `{cdn_id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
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
      because: it reads what the resource reads
