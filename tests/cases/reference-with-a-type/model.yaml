name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_widget:
    at: /widgets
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
      owners:
        wire: owners
        kind:
          list:
            object:
              id:
                wire: id
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
              label:
                wire: label
                kind: string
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
              type:
                wire: type
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                validators:
                - one_of:
                  - person
                  - robot
                reasons:
                - rule: presence.required
                  because: the create request requires it
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality:
          matched_by: id
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.filled_in
          because: the server derives it or adds the creator, so removing it lets the server choose again
        - rule: collection.matched
          because: its elements have a key, which matches them when a response reorders them
        - rule: field.reference
          because: requests require its `id` and `type`
      shelf_id:
        wire: /shelf/id
        sent_at: /shelf/{type=shelf}/id
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: field.reference
          because: requests require its `id` and `type`
        - rule: field.reference
          because: it refers to other objects by id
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
      because: '`PUT /widgets/{id}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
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
  garden_widget:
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
    attributes: garden_widget
    read:
      method: GET
      path: /widgets/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
