name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_page:
    at: /books/{bookId}/pages
    attributes:
      book_id:
        wire: bookId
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
          because: it fills the path parameter `{bookId}`
      path:
        wire: path
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Where the page is.
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: identity.path_parameter
          because: it fills the path parameter `{path}`
      text:
        wire: text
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
        method: PUT
        path: /books/.{bookId}/pages/{path+}
        path_parameters:
          bookId: book_id
          path: path
        body: by_method
      read:
        method: GET
        path: /books/.{bookId}/pages/{path+}
        path_parameters:
          bookId: book_id
          path: path
        body: by_method
      update:
        method: PUT
        path: /books/.{bookId}/pages/{path+}
        path_parameters:
          bookId: book_id
          path: path
        body: by_method
      delete:
        method: DELETE
        path: /books/.{bookId}/pages/{path+}
        path_parameters:
          bookId: book_id
          path: path
        body: by_method
    import:
    - book_id
    - path
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/books/{bookId}/pages/{path+}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /books/{bookId}/pages/{path+}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /books/{bookId}/pages/{path+}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /books/{bookId}/pages/{path+}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /books/{bookId}/pages/{path+}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`page` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`book_id` fills `{bookId}`'
    - rule: identity.path_parameter
      because: '`path` fills `{path}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_page:
    lookup: one
    arguments:
      book_id:
        wire: bookId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      path:
        wire: path
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Where the page is.
    attributes: garden_page
    read:
      method: GET
      path: /books/.{bookId}/pages/{path+}
      path_parameters:
        bookId: book_id
        path: path
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
