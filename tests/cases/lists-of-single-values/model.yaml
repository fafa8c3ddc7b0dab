name: town
registry: acme/town
version: 0.1.0
title: Town
endpoint:
  default: ''
  environment: TOWN_ENDPOINT
data_sources:
  town_ports:
    lookup:
      many: ports
    arguments: {}
    attributes:
      value:
        wire: value
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        inline: true
        whole: true
        equality: exact
    read:
      method: GET
      path: /ports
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
  town_recovery_codes:
    lookup:
      many: recovery_codes
    arguments: {}
    attributes:
      value:
        wire: value
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        sensitive: true
        inline: true
        whole: true
        equality: exact
    read:
      method: GET
      path: /recovery-codes
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  town_regions:
    lookup:
      many: regions
    arguments: {}
    attributes:
      value:
        wire: value
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        inline: true
        whole: true
        equality: exact
    read:
      method: GET
      path: /regions
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
skipped:
- subject: /ports
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /recovery-codes
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /regions
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
