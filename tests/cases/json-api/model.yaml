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
      attributes:
        wire: attributes
        kind:
          object:
            pages:
              wire: pages
              kind: integer
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            title:
              wire: title
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the request that makes the object requires it
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
      id:
        wire: id
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: on_update
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: sent.on_update
          because: only the request that changes the object takes it, so that follows a create
        - rule: identity.path_parameter
          because: '`{bookId}` of the path is filled from it'
        - rule: request.needs
          because: the update's body requires it
      links:
        wire: links
        kind:
          object:
            self:
              wire: self
              kind: string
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
          because: requests must have it, and only one value is allowed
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
        - id
        - type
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
      because: '`POST /books` scores 12: POST on the collection (10), returns what the read returns (+2)'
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
      because: neither a status code nor a state calls for a wait
    - rule: pagination.next_url
      because: the answer has the next page's address at `/links/next`
    - rule: list.resource
      because: the elements of `GET /books` tell which objects they are
data_sources:
  library_book:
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
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  library_books:
    lookup:
      many: books
    arguments: {}
    attributes:
      attributes:
        wire: attributes
        kind:
          object:
            pages:
              wire: pages
              kind: integer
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
            title:
              wire: title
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
      links:
        wire: links
        kind:
          object:
            self:
              wire: self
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
      because: the answer has the next page's address at `/links/next`
