name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /gardens/{gardenId}/beds
    attributes:
      garden_id:
        wire: gardenId
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: The garden.
        reasons:
        - rule: attribute.path_parameter
          because: it is part of the path and of no body
        - rule: parent.path_parameter
          because: '`{gardenId}` of the path is filled from it'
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
        - rule: identity.path_parameter
          because: '`{bedId}` of the path is filled from it'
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
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
    operations:
      create:
        method: POST
        path: /gardens/{gardenId}/beds
        path_parameters:
          gardenId: garden_id
        body: by_method
      read:
        method: GET
        path: /gardens/{gardenId}/beds/{bedId}
        path_parameters:
          bedId: id
          gardenId: garden_id
        body: by_method
      delete:
        method: DELETE
        path: /gardens/{gardenId}/beds/{bedId}
        path_parameters:
          bedId: id
          gardenId: garden_id
        body: by_method
    import:
    - garden_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gardens/{gardenId}/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gardens/{gardenId}/beds` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /gardens/{gardenId}/beds/{bedId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /gardens/{gardenId}/beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`garden_id` fills `{gardenId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  garden_bed:
    lookup: one
    arguments:
      garden_id:
        wire: gardenId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: The garden.
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_bed
    read:
      method: GET
      path: /gardens/{gardenId}/beds/{bedId}
      path_parameters:
        bedId: id
        gardenId: garden_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
