name: acme
registry: acme/acme
version: 0.1.0
title: Widgets
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_widget:
    at: /widgets
    attributes:
      channels:
        wire: /channels/*/id
        sent_at: /channels
        kind:
          list: integer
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
          because: it refers to other objects, which servers often reorder
        - rule: field.expanded
          because: responses have it at `channels.*.id`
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
    operations:
      create:
        method: POST
        path: /widgets
        body: by_method
      read:
        method: GET
        path: /widgets/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /widgets/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /widgets/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/widgets/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /widgets` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /widgets/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /widgets/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /widgets/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /widgets/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_widget:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: acme_widget
    read:
      method: GET
      path: /widgets/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
