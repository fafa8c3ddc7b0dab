name: widgets
registry: acme/widgets
version: 0.1.0
title: Widgets
endpoint:
  default: ''
  environment: WIDGETS_ENDPOINT
resources:
  widgets_board_widget_association:
    at: /boards/{board_identifier}/widgets
    attributes:
      board_identifier:
        wire: board_identifier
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
          because: it fills the path parameter `{board_identifier}`
      widget_identifier:
        wire: widget_identifier
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: ID or name
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: identity.path_parameter
          because: it fills the path parameter `{widget_identifier}`
    operations:
      create:
        method: PUT
        path: /boards/{board_identifier}/widgets/{widget_identifier}
        path_parameters:
          board_identifier: board_identifier
          widget_identifier: widget_identifier
        body: by_method
      read:
        method: GET
        path: /boards/{board_identifier}/widgets
        path_parameters:
          board_identifier: board_identifier
        body: by_method
        among:
          id: widget_identifier
          name: widget_identifier
      delete:
        method: DELETE
        path: /boards/{board_identifier}/widgets/{widget_identifier}
        path_parameters:
          board_identifier: board_identifier
          widget_identifier: widget_identifier
        body: by_method
    import:
    - board_identifier
    - widget_identifier
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /boards/{board_identifier}/widgets` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /boards/{board_identifier}/widgets"}'
    reasons:
    - rule: group.item
      because: '`/boards/{board_identifier}/widgets/{widget_identifier}` is one item of a collection'
    - rule: create.association
      because: '`PUT /boards/{board_identifier}/widgets/{widget_identifier}` scores 4: a request without a body that a DELETE reverses (4)'
    - rule: delete.item
      because: '`DELETE /boards/{board_identifier}/widgets/{widget_identifier}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /boards/{board_identifier}/widgets` scores 10: GET on the collection (10)'
    - rule: name.association
      because: '`board_widget_association` names both sides of an association and creates neither'
    - rule: read.list
      because: no operation reads a single association, but a list returns all of them
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`board_identifier` fills `{board_identifier}`'
    - rule: identity.path_parameter
      because: '`widget_identifier` fills `{widget_identifier}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
data_sources:
  widgets_board_widget_associations:
    lookup:
      many: widgets
    arguments:
      board_identifier:
        wire: board_identifier
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      name:
        wire: name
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
      path: /boards/{board_identifier}/widgets
      path_parameters:
        board_identifier: board_identifier
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
