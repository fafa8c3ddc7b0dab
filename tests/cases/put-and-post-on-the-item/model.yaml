name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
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
          because: the request that makes the object requires it
        - rule: identity.path_parameter
          because: '`{name}` of the path is filled from it'
    operations:
      create:
        method: PUT
        path: /beds/{name}
        path_parameters:
          name: name
        body: by_method
      read:
        method: GET
        path: /beds/{name}
        path_parameters:
          name: name
        body: by_method
      update:
        method: PUT
        path: /beds/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /beds/{name}
        path_parameters:
          name: name
        body: by_method
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{name}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /beds/{name}` scores 10: PUT on the item (8), returns what the read returns (+2); runner-up `POST /beds/{name}` scores 9: POST on the item (7), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /beds/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{name}` scores 8: PUT on the item with 2 of the create''s 2 fields (8); runner-up `POST /beds/{name}` scores 6: POST on the item with 2 of the create''s 2 fields (6)'
    - rule: delete.item
      because: '`DELETE /beds/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  garden_bed:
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
skipped:
- subject: POST /beds/{name}
  reason: no resource needs this POST; the mapping can name it as an operation of one
