name: library
registry: acme/library
version: 0.1.0
title: Library
endpoint:
  default: https://library.example
  environment: LIBRARY_ENDPOINT
resources:
  library_book:
    at: /books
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
        - rule: sent.repeated
          because: JSON:API updates require it
        - rule: identity.path_parameter
          because: it fills the path parameter `{bookId}`
      pages:
        wire: /attributes/pages
        kind: integer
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
        - rule: field.json_api
          because: it is a JSON:API attribute
      self_link:
        wire: /links/self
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
        - rule: field.kept
          because: it is read from `links.self`
      title:
        wire: /attributes/title
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.json_api
          because: it is a JSON:API attribute
      type:
        wire: type
        kind: string
        presence: constant
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        default:
          string: books
        reasons:
        - rule: presence.constant
          because: requests require it, and only one value is allowed
        - rule: sent.repeated
          because: JSON:API requests require it
    operations:
      create:
        method: POST
        path: /books
        headers:
          Accept:
            constant: application/vnd.api+json
        body: by_method
        wraps: data
        unwraps: /data
        media_type: application/vnd.api+json
      read:
        method: GET
        path: /books/{bookId}
        path_parameters:
          bookId: id
        headers:
          Accept:
            constant: application/vnd.api+json
        body: by_method
        unwraps: /data
      update:
        method: PATCH
        path: /books/{bookId}
        path_parameters:
          bookId: id
        headers:
          Accept:
            constant: application/vnd.api+json
        body: by_method
        wraps: data
        unwraps: /data
        media_type: application/vnd.api+json
        always:
        - type
        - id
      delete:
        method: DELETE
        path: /books/{bookId}
        path_parameters:
          bookId: id
        body: by_method
      list:
        method: GET
        path: /books
        headers:
          Accept:
            constant: application/vnd.api+json
        body: by_method
        unwraps: /data
        paging:
          pages:
            next_url: /links/next
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/books/{bookId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /books` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /books/{bookId}` scores 10: GET on the item (10); runner-up `GET /books` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /books/{bookId}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /books/{bookId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /books` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`book` is the last noun of its path'
    - rule: attribute.omitted
      because: '`links` is left out: it is a collection of links; `links: {ignore: false}` keeps it'
    - rule: create.wrap
      because: the request is an envelope around `data`
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: update.wrap
      because: the request is an envelope around `data`
    - rule: update.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`id` fills `{bookId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.next_url
      because: the response has the next page's URL at `/links/next`
    - rule: list.resource
      because: the elements of `GET /books` contain the ids of their objects
data_sources:
  library_book:
    lookup: one
    arguments:
      id:
        wire: id
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - title
      title:
        wire: /attributes/title
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: library_book
    read:
      method: GET
      path: /books/{bookId}
      path_parameters:
        bookId: id
      headers:
        Accept:
          constant: application/vnd.api+json
      body: by_method
      unwraps: /data
    search:
      list:
        method: GET
        path: /books
        headers:
          Accept:
            constant: application/vnd.api+json
        body: by_method
        unwraps: /data
        paging:
          pages:
            next_url: /links/next
      by:
      - title
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /books` returns the `title` of all objects'
  library_books:
    lookup:
      many: books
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      pages:
        wire: /attributes/pages
        kind: integer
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
        - rule: field.json_api
          because: it is a JSON:API attribute
      title:
        wire: /attributes/title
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
        - rule: field.json_api
          because: it is a JSON:API attribute
      type:
        wire: type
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
        - rule: sent.repeated
          because: JSON:API requests require it
    read:
      method: GET
      path: /books
      headers:
        Accept:
          constant: application/vnd.api+json
      body: by_method
      unwraps: /data
      paging:
        pages:
          next_url: /links/next
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.next_url
      because: the response has the next page's URL at `/links/next`
skipped:
- subject: library_book
  reason: '`links` is left out: it is a collection of links; `links: {ignore: false}` keeps it'
  deliberate: true
- subject: library_books
  reason: '`links` is left out: it is a link within the API; `links: {ignore: false}` keeps it'
  deliberate: true
