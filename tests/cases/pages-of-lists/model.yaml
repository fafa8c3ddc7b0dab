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
              parameter: cursor
              next: /next_cursor
          size:
            parameter: limit
            length: 100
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
  garden_ants:
    lookup:
      many: ants
    arguments:
      colour:
        wire: colour
        kind: string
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
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: cursor
            next: /next_cursor
        size:
          parameter: limit
          length: 100
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`cursor` is set from `/next_cursor` in the response'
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
            cursor:
              parameter: page_token
              next: /nextPageToken
          size:
            parameter: page_size
            length: 250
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
  garden_bees:
    lookup:
      many: bees
    arguments:
      colour:
        wire: colour
        kind: string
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
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: page_token
            next: /nextPageToken
        size:
          parameter: page_size
          length: 250
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`page_token` is set from `/nextPageToken` in the response'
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
            cursor:
              parameter: after
              next: /meta/next
          more: /meta/has_more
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
  garden_crows:
    lookup:
      many: crows
    arguments:
      colour:
        wire: colour
        kind: string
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
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: after
            next: /meta/next
        more: /meta/has_more
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`after` is set from `/meta/next` in the response'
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
            cursor:
              parameter: continue
              next: /metadata/continue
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
  garden_deers:
    lookup:
      many: deers
    arguments:
      colour:
        wire: colour
        kind: string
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
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: continue
            next: /metadata/continue
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`continue` is set from `/metadata/continue` in the response'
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
            after_last:
              parameter: starting_after
              property: /id
          size:
            parameter: limit
            length: 100
          more: /has_more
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
  garden_eels:
    lookup:
      many: eels
    arguments:
      colour:
        wire: colour
        kind: string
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
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          after_last:
            parameter: starting_after
            property: /id
        size:
          parameter: limit
          length: 100
        more: /has_more
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.after_last
      because: '`starting_after` is set from `/id` of the last object'
  garden_fox:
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
      path: /foxes/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /foxes
        body: by_method
        paging:
          pages:
            page_number:
              parameter: page
              first: 1
          size:
            parameter: per_page
            length: 20
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/foxes/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /foxes/{id}` scores 10: GET on the item (10); runner-up `GET /foxes` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /foxes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`fox` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /foxes` returns the `name` of all objects'
  garden_foxes:
    lookup:
      many: foxes
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /foxes
      query:
        colour:
          attribute: colour
      body: by_method
      paging:
        pages:
          page_number:
            parameter: page
            first: 1
        size:
          parameter: per_page
          length: 20
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.page_number
      because: '`page` is the page number'
  garden_goat:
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
      path: /goats/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /goats
        body: by_method
        unwraps: /items
        paging:
          pages:
            page_number:
              parameter: page[number]
              first: 0
          size:
            parameter: page[size]
            length: 50
          total: /meta/page/total
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/goats/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /goats/{id}` scores 10: GET on the item (10); runner-up `GET /goats` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /goats` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`goat` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /goats` returns the `name` of all objects'
  garden_goats:
    lookup:
      many: goats
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /goats
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          page_number:
            parameter: page[number]
            first: 0
        size:
          parameter: page[size]
          length: 50
        total: /meta/page/total
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.page_number
      because: '`page[number]` is the page number'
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
        unwraps: /items
        paging:
          pages:
            offset:
              parameter: offset
          size:
            parameter: limit
            length: 100
          more: /more
          total: /total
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
  garden_hares:
    lookup:
      many: hares
    arguments:
      colour:
        wire: colour
        kind: string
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
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          offset:
            parameter: offset
        size:
          parameter: limit
          length: 100
        more: /more
        total: /total
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.offset
      because: '`offset` is the number of objects to skip'
  garden_ibex:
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
      path: /ibexes/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /ibexes
        body: by_method
        unwraps: /items
        paging:
          pages:
            next_url: /next
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/ibexes/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /ibexes/{id}` scores 10: GET on the item (10); runner-up `GET /ibexes` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /ibexes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`ibex` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /ibexes` returns the `name` of all objects'
  garden_ibexes:
    lookup:
      many: ibexes
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /ibexes
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          next_url: /next
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.next_url
      because: the response has the next page's URL at `/next`
  garden_jay:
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
      path: /jays/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /jays
        body: by_method
        unwraps: /items
        paging:
          pages:
            next_url: /links/pages/next
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/jays/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /jays/{id}` scores 10: GET on the item (10); runner-up `GET /jays` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /jays` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`jay` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /jays` returns the `name` of all objects'
  garden_jays:
    lookup:
      many: jays
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /jays
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          next_url: /links/pages/next
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.next_url
      because: the response has the next page's URL at `/links/pages/next`
  garden_kite:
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
      path: /kites/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /kites
        body: by_method
        unwraps: /items
        paging:
          pages:
            next_url: /_links/next
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/kites/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /kites/{id}` scores 10: GET on the item (10); runner-up `GET /kites` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /kites` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`kite` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /kites` returns the `name` of all objects'
  garden_kites:
    lookup:
      many: kites
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /kites
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          next_url: /_links/next
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.next_url
      because: the response has the next page's URL at `/_links/next`
  garden_lark:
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
      path: /larks/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /larks
        body: by_method
        paging:
          pages: link_header
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/larks/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /larks/{id}` scores 10: GET on the item (10); runner-up `GET /larks` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /larks` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`lark` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /larks` returns the `name` of all objects'
  garden_larks:
    lookup:
      many: larks
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /larks
      query:
        colour:
          attribute: colour
      body: by_method
      paging:
        pages: link_header
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.link_header
      because: the document declares a `Link` response header
  garden_mole:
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
      path: /moles/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /moles
        body: by_method
        unwraps: /items
        paging:
          pages:
            cursor:
              parameter: page
              next: /meta/pagination/next_page
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/moles/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /moles/{id}` scores 10: GET on the item (10); runner-up `GET /moles` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /moles` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`mole` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /moles` returns the `name` of all objects'
  garden_moles:
    lookup:
      many: moles
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /moles
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: page
            next: /meta/pagination/next_page
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`page` is set from `/meta/pagination/next_page` in the response'
  garden_newt:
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
      path: /newts/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /newts
        body: by_method
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/newts/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /newts/{id}` scores 10: GET on the item (10); runner-up `GET /newts` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /newts` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`newt` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /newts` returns the `name` of all objects'
  garden_newts:
    lookup:
      many: newts
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /newts
      query:
        colour:
          attribute: colour
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_owl:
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
      path: /owls/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /owls
        body: by_method
        unwraps: /items
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/owls/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /owls/{id}` scores 10: GET on the item (10); runner-up `GET /owls` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /owls` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`owl` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /owls` returns the `name` of all objects'
  garden_owls:
    lookup:
      many: owls
    arguments:
      colour:
        wire: colour
        kind: string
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
      path: /owls
      query:
        colour:
          attribute: colour
      body: by_method
      unwraps: /items
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_pike:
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
      path: /pikes/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /pikes
        body: by_method
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/pikes/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /pikes/{id}` scores 10: GET on the item (10); runner-up `GET /pikes` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /pikes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`pike` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /pikes` returns the `name` of all objects'
  garden_pikes:
    lookup:
      many: pikes
    arguments:
      after:
        wire: after
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      size:
        wire: size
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
      path: /pikes
      query:
        after:
          attribute: after
        colour:
          attribute: colour
        size:
          attribute: size
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_quail:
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
      path: /quails
      body: by_method
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: cursor
            next: /next_cursor
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /quails` returns the `name` of all objects'
  garden_quails:
    lookup:
      many: quails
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
      path: /quails
      body: by_method
      unwraps: /items
      paging:
        pages:
          cursor:
            parameter: cursor
            next: /next_cursor
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.cursor
      because: '`cursor` is set from `/next_cursor` in the response'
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
- subject: /foxes/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /goats/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /hares/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /ibexes/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /jays/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /kites/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /larks/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /moles/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /newts/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /owls/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /pikes/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /quails
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
