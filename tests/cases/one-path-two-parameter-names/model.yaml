name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /gardens/{garden_id}/beds
    attributes:
      garden_id:
        wire: garden_id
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
          because: it fills the path parameter `{garden_id}`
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
          because: it fills the path parameter `{bed_id}`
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
    operations:
      create:
        method: POST
        path: /gardens/{garden}/beds
        path_parameters:
          garden: garden_id
        body: by_method
      read:
        method: GET
        path: /gardens/{garden_id}/beds/{bed_id}
        path_parameters:
          bed_id: id
          garden_id: garden_id
        body: by_method
      update:
        method: PATCH
        path: /gardens/{gardenId}/beds/{bedId}
        path_parameters:
          bedId: id
          gardenId: garden_id
        body: by_method
        always:
        - name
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
      because: '`/gardens/{garden_id}/beds/{bed_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gardens/{garden}/beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gardens/{garden_id}/beds/{bed_id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /gardens/{gardenId}/beds/{bedId}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /gardens/{gardenId}/beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`garden_id` fills `{garden_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{bed_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_bed:
    lookup: one
    arguments:
      garden_id:
        wire: garden_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      path: /gardens/{garden_id}/beds/{bed_id}
      path_parameters:
        bed_id: id
        garden_id: garden_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
