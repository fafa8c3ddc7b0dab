name: lampshop
registry: acme/lampshop
version: 0.1.0
title: Lamp Shop
endpoint:
  default: ''
  environment: LAMPSHOP_ENDPOINT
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
      path: /lamps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: group.item
      because: '`/lamps/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /lamps/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
candidates:
  lamp:
    at: /lamps/{id}
    doubts:
    - rule: create.missing
      because: '`POST /lamps` takes `application/cbor`, which cannot be built from attributes'
      confidence: low
    confirmed_by: unknown
skipped:
- subject: /lamps/{id}
  reason: 'only a data source: `POST /lamps` takes `application/cbor`, which cannot be built from attributes'
  deliberate: true
- subject: DELETE /lamps/{id}
  reason: '`lamp` cannot be a resource: confidence is low, because `POST /lamps` takes `application/cbor`, which cannot be built from attributes; `gen explain lamp` shows what the mapping needs'
- subject: POST /lamps
  reason: '`POST /lamps` takes `application/cbor`, which cannot be built from attributes'
- subject: PUT /lamps/{id}
  reason: '`PUT /lamps/{id}` takes `application/cbor`, which cannot be built from attributes'
