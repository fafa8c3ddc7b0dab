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
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{gardenId}`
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
          because: it fills the path parameter `{bedId}`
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
      because: '`POST /gardens/{gardenId}/beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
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
      because: it uses the read operation of the resource
