name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_deer:
    at: /deers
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
    operations:
      create:
        method: POST
        path: /deers
        body: by_method
      read:
        method: GET
        path: /deers/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /deers/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: POST
        path: /deers/search
        body:
          fixed: '{"kind":"deer"}'
        unwraps: /found
        paging:
          pages:
            cursor:
              parameter: body:/page/after
              next: /next
          size:
            parameter: body:/page/size
            length: 50
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/deers/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /deers` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /deers/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /deers/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`deer` is the last noun of its path'
    - rule: list.mapping
      because: the mapping names `POST /deers/search`
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: list.resource
      because: the elements of `POST /deers/search` contain the ids of their objects
    - rule: lock.entry
      because: '`list` is `3c4e8608`, `templates` is `e79ce8fc`'
data_sources:
  garden_ant:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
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
      path: /ants
      body: by_method
      paging:
        pages:
          cursor:
            parameter: cursor
            next: header:X-Next-Cursor
        size:
          parameter: limit
          length: 100
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /ants` returns the `name` of all objects'
  garden_ants:
    lookup:
      many: ants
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
      path: /ants
      body: by_method
      paging:
        pages:
          cursor:
            parameter: cursor
            next: header:X-Next-Cursor
        size:
          parameter: limit
          length: 100
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`cursor` is set from the response header `X-Next-Cursor`'
  garden_bee:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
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
      path: /bees
      body: by_method
      paging:
        pages:
          cursor:
            parameter: page
            next: header:X-Next-Page
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /bees` returns the `name` of all objects'
  garden_bees:
    lookup:
      many: bees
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
      path: /bees
      body: by_method
      paging:
        pages:
          cursor:
            parameter: page
            next: header:X-Next-Page
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`page` is set from the response header `X-Next-Page`'
  garden_crow:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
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
      path: /crows
      body: by_method
      unwraps: /Resources
      paging:
        pages:
          offset:
            parameter: startIndex
            first: 1
        size:
          parameter: count
          length: 50
        total: /totalResults
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /crows` returns the `name` of all objects'
  garden_crows:
    lookup:
      many: crows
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
      path: /crows
      body: by_method
      unwraps: /Resources
      paging:
        pages:
          offset:
            parameter: startIndex
            first: 1
        size:
          parameter: count
          length: 50
        total: /totalResults
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.offset
      because: '`startIndex` is the 1-based index of the page''s first object'
  garden_deer:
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
          - name
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_deer
    read:
      method: GET
      path: /deers/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: POST
        path: /deers/search
        body:
          fixed: '{"kind":"deer"}'
        unwraps: /found
        paging:
          pages:
            cursor:
              parameter: body:/page/after
              next: /next
          size:
            parameter: body:/page/size
            length: 50
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /deers/search` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `3c4e8608`, `templates` is `e79ce8fc`'
  garden_deers:
    lookup:
      many: deers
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
      method: POST
      path: /deers/search
      body:
        fixed: '{"kind":"deer"}'
      unwraps: /found
      paging:
        pages:
          cursor:
            parameter: body:/page/after
            next: /next
        size:
          parameter: body:/page/size
          length: 50
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `3c4e8608`, `templates` is `e79ce8fc`'
skipped:
- subject: /ants
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /bees
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /crows
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
