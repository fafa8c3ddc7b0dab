name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed_keeper_association:
    at: /beds/{bed_id}/keepers
    description: Lets a keeper water the bed.
    attributes:
      bed_id:
        wire: bed_id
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
        - rule: parent.path_parameter
          because: it fills the path parameter `{bed_id}`
      keeper_id:
        wire: keeper_id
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
          because: it fills the path parameter `{keeper_id}`
    operations:
      create:
        method: PUT
        path: /beds/{bed_id}/keepers/{keeper_id}
        path_parameters:
          bed_id: bed_id
          keeper_id: keeper_id
        body: by_method
      read:
        method: GET
        path: /beds/{bed_id}/keepers
        path_parameters:
          bed_id: bed_id
        body: by_method
        among:
          id: keeper_id
      delete:
        method: DELETE
        path: /beds/{bed_id}/keepers/{keeper_id}
        path_parameters:
          bed_id: bed_id
          keeper_id: keeper_id
        body: by_method
    import:
    - bed_id
    - keeper_id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /beds/{bed_id}/keepers` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /beds/{bed_id}/keepers"}'
    reasons:
    - rule: group.item
      because: '`/beds/{bed_id}/keepers/{keeper_id}` is one item of a collection'
    - rule: create.association
      because: '`PUT /beds/{bed_id}/keepers/{keeper_id}` scores 4: a request without a body that a DELETE reverses (4)'
    - rule: delete.item
      because: '`DELETE /beds/{bed_id}/keepers/{keeper_id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds/{bed_id}/keepers` scores 10: GET on the collection (10)'
    - rule: name.association
      because: '`bed_keeper_association` names both sides of an association and creates neither'
    - rule: read.list
      because: no operation reads a single association, but a list returns all of them
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`bed_id` fills `{bed_id}`'
    - rule: identity.path_parameter
      because: '`keeper_id` fills `{keeper_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  garden_bed_keeper_associations:
    lookup:
      many: keepers
    arguments:
      bed_id:
        wire: bed_id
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
      path: /beds/{bed_id}/keepers
      path_parameters:
        bed_id: bed_id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
candidates:
  bed_star_association:
    at: /beds/{bed_id}/stars
    doubts:
    - rule: create.event
      because: '`PUT /beds/{bed_id}/stars/{guest_id}` records an event or starts a job'
      confidence: low
      alternatives:
      - 'create: PUT /beds/{bed_id}/stars/{guest_id}'
skipped:
- subject: /beds/{bed_id}/stars/{guest_id}
  reason: 'no resource: confidence is low, because `PUT /beds/{bed_id}/stars/{guest_id}` records an event or starts a job; `bed_star_association: /beds/{bed_id}/stars` under `resources` confirms it'
- subject: DELETE /beds/{bed_id}/stars/{guest_id}
  reason: '`bed_star_association` cannot be a resource: confidence is low, because `PUT /beds/{bed_id}/stars/{guest_id}` records an event or starts a job; `bed_star_association: /beds/{bed_id}/stars` under `resources` confirms it'
- subject: GET /beds/{bed_id}/stars/{guest_id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: PUT /beds/{bed_id}/stars/{guest_id}
  reason: '`bed_star_association` cannot be a resource: confidence is low, because `PUT /beds/{bed_id}/stars/{guest_id}` records an event or starts a job; `bed_star_association: /beds/{bed_id}/stars` under `resources` confirms it'
