name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_well:
    at: /wells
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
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
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /wells.create
        body: by_method
        unwraps: /well
      read:
        method: GET
        path: /wells/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: POST
        path: /wells/{wellId}.delete
        path_parameters:
          wellId: id
        body: none
    import:
    - id
    on_destroy: delete
    waiting:
      waits:
      - after:
        - create
        - delete
        sign:
          path: /actions/{action.id}
        field: action.status
        done:
        - success
        fail:
        - error
      timeouts:
        create: 1200
        read: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/wells/{id}` is one item of a collection'
    - rule: create.verb
      because: '`POST /wells.create` scores 10: POST on an action path of the collection (10)'
    - rule: read.get_item
      because: '`GET /wells/{id}` scores 10: GET on the item (10)'
    - rule: delete.verb
      because: '`POST /wells/{wellId}.delete` scores 5: POST on an action path of the item (5)'
    - rule: name.noun
      because: '`well` is the last noun of its path'
    - rule: wait.task
      because: '`POST /wells.create` returns a task'
    - rule: update.none
      because: no operation is used to update it
    - rule: create.unwrap
      because: the response is an envelope around `/well`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
data_sources:
  garden_well:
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
    attributes: garden_well
    read:
      method: GET
      path: /wells/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: GET /actions/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
