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
          offset:
            parameter: first
        size:
          parameter: max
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
          offset:
            parameter: first
        size:
          parameter: max
          length: 100
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.offset
      because: '`first` and `max` select a page'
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
          offset:
            parameter: $skip
        size:
          parameter: $top
          length: 50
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
          offset:
            parameter: $skip
        size:
          parameter: $top
          length: 50
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.offset
      because: '`$skip` and `$top` select a page'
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
      paging:
        pages:
          page_number:
            parameter: page
            first: 1
        size:
          parameter: limit
          length: 100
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
      paging:
        pages:
          page_number:
            parameter: page
            first: 1
        size:
          parameter: limit
          length: 100
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: pagination.page_number
      because: '`page` and `limit` select a page'
  garden_eel:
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
      path: /eels
      body: by_method
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /eels` returns the `name` of all objects'
  garden_eels:
    lookup:
      many: eels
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
      path: /eels
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_goat:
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
      path: /goats
      body: by_method
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /goats` returns the `name` of all objects'
  garden_goats:
    lookup:
      many: goats
    arguments:
      from:
        wire: from
        kind: integer
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        validators:
        - at_least: '1970'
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
      path: /goats
      query:
        from:
          attribute: from
        size:
          attribute: size
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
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
- subject: /eels
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /goats
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
