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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{lampId}` of the path is filled from it'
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
          because: the request that makes the object requires it
      rooms:
        wire: rooms
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      watts:
        wire: watts
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
      because: '`POST /lamps` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /lamps/{lampId}` scores 8: PUT on the item (8)'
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
      because: neither a status code nor a state calls for a wait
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
      because: it reads what the resource reads
  lampshop_report:
    lookup: one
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      rooms:
        wire: rooms
        kind:
          list: string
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
      watts:
        wire: watts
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
    read:
      method: GET
      path: /reports
      body: by_method
    reasons:
    - rule: data_source.get
      because: the path can only be read
    - rule: name.noun
      because: '`report` is the last noun of its path'
skipped:
- subject: /reports
  reason: 'only a data source: no operation makes it'
  deliberate: true
- subject: GET /bulbs/{bulbId}
  reason: the mapping ignores it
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
