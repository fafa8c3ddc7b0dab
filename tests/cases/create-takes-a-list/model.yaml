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
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
  garden_beds:
    lookup:
      many: beds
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
      path: /beds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
candidates:
  bed:
    at: /beds/{bedId}
    doubts:
    - rule: create.needs_entry
      because: '`POST /beds` takes a list, and its entry sends a list of one'
      confidence: low
    confirmed_by:
      entry: '{create: {call: POST /beds, wrap: "0"}, read: "GET /beds/{bedId}", update: "PUT /beds/{bedId}", delete: "DELETE /beds/{bedId}"}'
skipped:
- subject: /beds/{bedId}
  reason: 'only a data source: `POST /beds` takes a list'
  deliberate: true
- subject: DELETE /beds/{bedId}
  reason: '`bed` cannot be a resource: confidence is low, because `POST /beds` takes a list, and its entry sends a list of one; `gen explain bed` shows what the mapping needs'
- subject: POST /beds
  reason: '`bed` cannot be a resource: confidence is low, because `POST /beds` takes a list, and its entry sends a list of one; `gen explain bed` shows what the mapping needs'
- subject: PUT /beds/{bedId}
  reason: '`bed` cannot be a resource: confidence is low, because `POST /beds` takes a list, and its entry sends a list of one; `gen explain bed` shows what the mapping needs'
