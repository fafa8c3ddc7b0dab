name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_order:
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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
      item:
        wire: item
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
      price:
        wire: price
        kind: number
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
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
      update:
        method: PUT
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
      list:
        method: GET
        path: /orders
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/orders/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /orders` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /orders/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /orders/{id}` scores 10: GET on the item (10); runner-up `GET /orders` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /orders/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /orders/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /orders` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`order` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /orders` tell which objects they are
data_sources:
  faults_order:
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
    attributes: faults_order
    read:
      method: GET
      path: /orders/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  faults_orders:
    lookup:
      many: orders
    arguments: {}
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      item:
        wire: item
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      price:
        wire: price
        kind: number
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
    read:
      method: GET
      path: /orders
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
