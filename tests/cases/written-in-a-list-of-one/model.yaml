name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_row:
    attributes:
      bed:
        wire: bed
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is part of the path and of no body
        - rule: identity.path_parameter
          because: '`{bed}` of the path is filled from it'
      crop:
        wire: crop
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: identity.where
          because: it tells the object from the others of its list
      plants:
        wire: plants
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      side:
        wire: side
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: identity.where
          because: it tells the object from the others of its list
    operations:
      create:
        method: PATCH
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: full
        wraps: /rows/0
      read:
        method: GET
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
        unwraps: /rows
        among:
          crop: crop
          side: side
      update:
        method: PATCH
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: full
        wraps: /rows/0
      delete:
        method: PATCH
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body:
          fixed: '{"rows":[{"crop":"{crop}","side":"{side}","plants":0}]}'
      list:
        method: GET
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
        unwraps: /rows
    import:
    - bed
    - crop
    - side
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: operations.mapping
      because: the mapping names each of its calls
    - rule: read.list
      because: no call reads one, and `GET /beds/{bed}` lists all of them
    - rule: create.mapping
      because: the mapping names `PATCH /beds/{bed}`
    - rule: update.mapping
      because: the mapping names `PATCH /beds/{bed}`
    - rule: delete.mapping
      because: the mapping names `PATCH /beds/{bed}`
    - rule: create.wrap
      because: the request is an envelope around `/rows/0`
    - rule: read.unwrap
      because: the response is an envelope around `/rows`
    - rule: update.wrap
      because: the request is an envelope around `/rows/0`
    - rule: identity.path_parameter
      because: '`bed` fills `{bed}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /beds/{bed}` tell which objects they are
skipped:
- subject: /beds/{bed}
  reason: 'only a data source: no operation makes it'
  deliberate: true
- subject: garden_bed
  reason: the mapping's `generate` leaves this data source out
  deliberate: true
- subject: garden_rows
  reason: the mapping's `generate` leaves this data source out
  deliberate: true
