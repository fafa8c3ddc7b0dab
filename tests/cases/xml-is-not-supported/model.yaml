name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
data_sources:
  garden_bed:
    lookup: one
    arguments:
      bed_id:
        wire: bedId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
      bed_id:
        wire: bedId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      path: /beds/{bedId}
      path_parameters:
        bedId: bed_id
      body: by_method
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
skipped:
- subject: /beds/{bedId}
  reason: 'only a data source: `POST /beds` takes `application/xml`, and XML is not supported'
  deliberate: true
- subject: /ponds/{pondId}
  reason: 'neither resource nor data source: its GET returns `text/xml`, and XML is not supported'
- subject: GET /ponds/{pondId}
  reason: its GET returns `text/xml`, and XML is not supported
- subject: POST /beds
  reason: its request or response is `application/xml`, and XML is not supported
- subject: POST /ponds
  reason: '`pond` cannot be a resource: its GET returns `text/xml`, and XML is not supported'
