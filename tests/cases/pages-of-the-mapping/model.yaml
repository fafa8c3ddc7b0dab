name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
data_sources:
  garden_ant:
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
      key:
        wire: key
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
      path: /ants/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /ants
        body: by_method
        unwraps: /items
        paging:
          pages:
            cursor:
              parameter: token
              next: /following/key
          size:
            parameter: amount
            length: 40
          more: /further
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/ants/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /ants/{id}` scores 10: GET on the item (10); runner-up `GET /ants` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /ants` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`ant` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /ants` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `319f477d`'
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
      key:
        wire: key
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
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: token
            next: /following/key
        size:
          parameter: amount
          length: 40
        more: /further
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `319f477d`'
  garden_bee:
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
      key:
        wire: key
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
      path: /bees/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /bees
        body: by_method
        unwraps: /items
        paging:
          pages:
            after_last:
              parameter: from_key
              property: /key
          most: 10
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/bees/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /bees/{id}` scores 10: GET on the item (10); runner-up `GET /bees` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /bees` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bee` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /bees` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `69537e36`'
  garden_bees:
    lookup:
      many: bees
    arguments:
      amount:
        wire: amount
        kind: integer
        presence: optional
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
      key:
        wire: key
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
      query:
        amount:
          attribute: amount
      body: by_method
      unwraps: /items
      paging:
        pages:
          after_last:
            parameter: from_key
            property: /key
        most: 10
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `69537e36`'
  garden_crow:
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
      key:
        wire: key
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
      path: /crows/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /crows
        body: by_method
        unwraps: /items
        paging:
          pages:
            page_number:
              parameter: p
              first: 0
          total: /sum
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/crows/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /crows/{id}` scores 10: GET on the item (10); runner-up `GET /crows` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /crows` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`crow` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /crows` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `ec23f979`'
  garden_crows:
    lookup:
      many: crows
    arguments:
      amount:
        wire: amount
        kind: integer
        presence: optional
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
      key:
        wire: key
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
      query:
        amount:
          attribute: amount
      body: by_method
      unwraps: /items
      paging:
        pages:
          page_number:
            parameter: p
            first: 0
        total: /sum
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `ec23f979`'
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
      key:
        wire: key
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
      path: /deers/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /deers
        body: by_method
        unwraps: /items
        paging:
          pages:
            offset:
              parameter: from
          size:
            parameter: amount
            length: 100
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/deers/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /deers/{id}` scores 10: GET on the item (10); runner-up `GET /deers` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /deers` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`deer` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /deers` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `db79a58b`'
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
      key:
        wire: key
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
      path: /deers
      body: by_method
      unwraps: /items
      paging:
        pages:
          offset:
            parameter: from
        size:
          parameter: amount
          length: 100
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `db79a58b`'
  garden_eel:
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
      key:
        wire: key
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
      path: /eels/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /eels
        body: by_method
        unwraps: /items
        paging:
          pages:
            next_url: /rest
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/eels/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /eels/{id}` scores 10: GET on the item (10); runner-up `GET /eels` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /eels` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`eel` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /eels` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `547bb939`'
  garden_eels:
    lookup:
      many: eels
    arguments:
      a:
        wire: a
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      amount:
        wire: amount
        kind: integer
        presence: optional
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
      key:
        wire: key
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
      path: /eels
      query:
        a:
          attribute: a
        amount:
          attribute: amount
      body: by_method
      unwraps: /items
      paging:
        pages:
          next_url: /rest
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `547bb939`'
  garden_flies:
    lookup:
      many: flies
    arguments:
      a:
        wire: a
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      amount:
        wire: amount
        kind: integer
        presence: optional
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
      key:
        wire: key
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
      path: /flies
      query:
        a:
          attribute: a
        amount:
          attribute: amount
      body: by_method
      paging:
        pages: link_header
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `e1983b10`'
  garden_fly:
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
      key:
        wire: key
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
      path: /flies/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /flies
        body: by_method
        paging:
          pages: link_header
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/flies/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /flies/{id}` scores 10: GET on the item (10); runner-up `GET /flies` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /flies` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`fly` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /flies` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `e1983b10`'
  garden_gull:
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
      key:
        wire: key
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
      path: /gulls/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /gulls
        body: by_method
        paging:
          pages: one_page
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/gulls/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /gulls/{id}` scores 10: GET on the item (10); runner-up `GET /gulls` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /gulls` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`gull` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /gulls` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `8871c171`'
  garden_gulls:
    lookup:
      many: gulls
    arguments:
      amount:
        wire: amount
        kind: integer
        presence: optional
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
      key:
        wire: key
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
      path: /gulls
      query:
        amount:
          attribute: amount
      body: by_method
      paging:
        pages: one_page
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.mapping
      because: the mapping sets `pagination`
    - rule: lock.entry
      because: '`list` is `8871c171`'
  garden_hare:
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
      key:
        wire: key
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
      path: /hares/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /hares
        body: by_method
        paging:
          pages:
            page_number:
              parameter: page
              first: 1
          most: 7
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/hares/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /hares/{id}` scores 10: GET on the item (10); runner-up `GET /hares` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /hares` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`hare` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /hares` returns the `name` of all objects'
    - rule: lock.entry
      because: '`list` is `bad1deb3`'
  garden_hares:
    lookup:
      many: hares
    arguments:
      amount:
        wire: amount
        kind: integer
        presence: optional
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
      key:
        wire: key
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
      path: /hares
      query:
        amount:
          attribute: amount
      body: by_method
      paging:
        pages:
          page_number:
            parameter: page
            first: 1
        most: 7
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.page_number
      because: '`page` is the page number'
    - rule: lock.entry
      because: '`list` is `bad1deb3`'
skipped:
- subject: /ants/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /bees/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /crows/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /deers/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /eels/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /flies/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /gulls/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /hares/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
