name: acme
registry: acme/acme
version: 0.1.0
title: Widgets
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_widget:
    at: /shops/{shop}/widgets
    description: Create or update a widget
    attributes:
      code:
        wire: code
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{code}`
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
      shop:
        wire: shop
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
          because: it fills the path parameter `{shop}`
    operations:
      create:
        method: PUT
        path: /shops/{shop}/widgets
        path_parameters:
          shop: shop
        body: by_method
      read:
        method: GET
        path: /shops/{shop}/widgets/{code}
        path_parameters:
          code: code
          shop: shop
        body: by_method
      update:
        method: PUT
        path: /shops/{shop}/widgets
        path_parameters:
          shop: shop
        body:
          fixed: '{"...":"{*}","code":"{code}"}'
      delete:
        method: DELETE
        path: /shops/{shop}/widgets/{code}
        path_parameters:
          code: code
          shop: shop
        body: by_method
    import:
    - shop
    - code
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: create.elsewhere
      because: '`PUT /shops/{shop}/widgets` is not a POST on the item''s collection'
      confidence: medium
      alternatives:
      - 'create: PUT /shops/{shop}/widgets'
    - rule: create.paired
      because: only their schemas join `PUT /shops/{shop}/widgets` and its other operations
      confidence: medium
      alternatives:
      - 'create: PUT /shops/{shop}/widgets'
    reasons:
    - rule: group.item
      because: '`/shops/{shop}/widgets/{code}` is one item of a collection'
    - rule: create.elsewhere
      because: '`PUT /shops/{shop}/widgets` scores 9: a path with the same noun (5), has the same response as the read (+2), named as a create (+2)'
    - rule: read.get_item
      because: '`GET /shops/{shop}/widgets/{code}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /shops/{shop}/widgets/{code}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"call":"PUT /shops/{shop}/widgets"},"delete":{"call":"DELETE /shops/{shop}/widgets/{code}"},"read":{"call":"GET /shops/{shop}/widgets/{code}"},"update":{"body":{"...":"{*}","code":"{code}"},"call":"PUT /shops/{shop}/widgets"}}'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`shop` fills `{shop}`'
    - rule: identity.path_parameter
      because: '`code` fills `{code}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_widget:
    description: Create or update a widget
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
      shop:
        wire: shop
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: acme_widget
    read:
      method: GET
      path: /shops/{shop}/widgets/{code}
      path_parameters:
        code: code
        shop: shop
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
