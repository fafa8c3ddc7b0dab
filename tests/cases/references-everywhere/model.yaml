name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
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
          because: it fills the path parameter `{bed~id}`
      plain:
        wire: plain
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        validators:
        - length_at_most: 7
        description: Said at the schema.
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      shape:
        wire: shape
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - round
          - square
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      soil:
        wire: soil
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        clear: always_null
        equality: exact
        validators:
        - length_at_most: 7
        description: Said beside the reference.
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: clear.required_nullable
          because: it is required but nullable, and a required Terraform attribute cannot be null
        - rule: request.needs
          because: the update's body requires it
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{bed~id}
        path_parameters:
          bed~id: id
        body: by_method
      update:
        method: PATCH
        path: /beds/{bed~id}
        path_parameters:
          bed~id: id
        body: by_method
        always:
        - soil
      delete:
        method: DELETE
        path: /beds/{bed~id}
        path_parameters:
          bed~id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bed~id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{bed~id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /beds/{bed~id}` scores 9: PATCH on the item with 4 of the create''s 4 fields (9)'
    - rule: delete.item
      because: '`DELETE /beds/{bed~id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bed~id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_bed:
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{bed~id}
      path_parameters:
        bed~id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
