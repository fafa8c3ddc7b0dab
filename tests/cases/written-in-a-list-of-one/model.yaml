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
          because: it is a path parameter and appears in no body
        - rule: identity.path_parameter
          because: it fills the path parameter `{bed}`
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
          because: the create request requires it
        - rule: identity.where
          because: it identifies the object in its list
      plants:
        wire: plants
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
          because: the create request requires it
        - rule: identity.where
          because: it identifies the object in its list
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
      because: the mapping names each of its operations
    - rule: read.list
      because: no operation reads a single object, and `GET /beds/{bed}` lists all of them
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
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds/{bed}` contain the ids of their objects
    - rule: lock.entry
      because: '`create` is `7da9ac89`, `delete` is `035faf78`, `read` is `9d19c56f`, `templates` is `05719226`, `update` is `7da9ac89`'
skipped:
- subject: /beds/{bed}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: garden_bed
  reason: the mapping's `generate` excludes this data source
  deliberate: true
- subject: garden_rows
  reason: the mapping's `generate` excludes this data source
  deliberate: true
