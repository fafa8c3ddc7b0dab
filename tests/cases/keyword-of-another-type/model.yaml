name: bakery
registry: acme/bakery
version: 0.1.0
title: Bakery
endpoint:
  default: ''
  environment: BAKERY_ENDPOINT
resources:
  bakery_basket:
    at: /baskets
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
      label:
        wire: label
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      loaves:
        wire: loaves
        kind:
          list:
            object:
              flour:
                wire: flour
                kind: string
                presence: optional_computed
                plan: keeps_prior_value
                replaces: true
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.optional_in_answer
                  because: it is optional in requests, and responses return the server's value if it is omitted
                - rule: replace.create_only
                  because: the create request accepts it, and the update request does not
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - size_at_least: 1
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /baskets
        body: by_method
      read:
        method: GET
        path: /baskets/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /baskets/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/baskets/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /baskets` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /baskets/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /baskets/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`basket` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  bakery_basket:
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
    attributes: bakery_basket
    read:
      method: GET
      path: /baskets/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
