name: shop
registry: acme/shop
version: 0.1.0
title: Shop
endpoint:
  default: ''
  environment: SHOP_ENDPOINT
resources:
  shop_order:
    at: /orders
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
      priority:
        wire: priority
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        validators:
        - one_of:
          - low
          - high
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: replace.in_place
          because: '`PATCH /orders/{id}/priority` sets it'
      stage:
        wire: stage
        kind: string
        presence: required
        plan: as_configured
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.in_place
          because: '`PUT /orders/{id}/stage` changes it'
    operations:
      create:
        method: POST
        path: /orders
        body: by_method
      read:
        method: GET
        path: /orders/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /orders/{id}
        path_parameters:
          id: id
        body: by_method
      then:
      - when: update
        call:
          method: PUT
          path: /orders/{id}/stage
          path_parameters:
            id: id
          query:
            stage:
              attribute: stage
          body: none
      - when: either
        call:
          method: PATCH
          path: /orders/{id}/priority
          path_parameters:
            id: id
          body:
            fixed: '{"priority":"{priority}"}'
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/orders/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /orders` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /orders/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /orders/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`order` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  shop_order:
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
    attributes: shop_order
    read:
      method: GET
      path: /orders/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
