name: lampshop
registry: acme/lampshop
version: 0.1.0
title: Lamp Shop
endpoint:
  default: ''
  environment: LAMPSHOP_ENDPOINT
resources:
  lampshop_lamp:
    at: /lamps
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{lampId}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      rooms:
        wire: rooms
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      watts:
        wire: watts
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
    operations:
      create:
        method: POST
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{lampId}
        path_parameters:
          lampId: id
        body: by_method
      update:
        method: PUT
        path: /lamps/{lampId}
        path_parameters:
          lampId: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{lampId}
        path_parameters:
          lampId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{lampId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /lamps/{lampId}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /lamps/{lampId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lamps/{lampId}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{lampId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{lampId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  lampshop_lamp:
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
    attributes: lampshop_lamp
    read:
      method: GET
      path: /lamps/{lampId}
      path_parameters:
        lampId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: GET /bulbs/{bulbId}
  reason: the mapping ignores it
  deliberate: true
- subject: GET /reports
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /v1/{lampId}/tokens
  reason: the mapping ignores it
  deliberate: true
- subject: POST /v1/{lampId}/tokens
  reason: the mapping ignores it
  deliberate: true
- subject: PUT /bulbs/{bulbId}
  reason: the mapping ignores it
  deliberate: true
