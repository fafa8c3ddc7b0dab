name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds/{soil}/{name}
    attributes:
      label:
        wire: label
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: identity.path_parameter
          because: it fills the path parameter `{name}`
      soil:
        wire: soil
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
          because: it fills the path parameter `{soil}`
    operations:
      create:
        method: POST
        path: /beds/{soil}/{name}
        path_parameters:
          name: name
          soil: soil
        body: by_method
      read:
        method: GET
        path: /beds/{soil}/{name}
        path_parameters:
          name: name
          soil: soil
        body: by_method
      update:
        method: POST
        path: /beds/{soil}/{name}
        path_parameters:
          name: name
          soil: soil
        body: by_method
      delete:
        method: DELETE
        path: /beds/{soil}/{name}
        path_parameters:
          name: name
          soil: soil
        body: by_method
    import:
    - soil
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{soil}/{name}` is one item of a collection'
    - rule: create.post_item
      because: '`POST /beds/{soil}/{name}` scores 9: POST on the item (7), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{soil}/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`POST /beds/{soil}/{name}` scores 6: POST on the item with 1 of the create''s 1 fields (6)'
    - rule: delete.item
      because: '`DELETE /beds/{soil}/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`soil` fills `{soil}`'
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_bed:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      soil:
        wire: soil
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{soil}/{name}
      path_parameters:
        name: name
        soil: soil
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: POST /beds/{name}
  reason: it returns 201 Created, but no read of the new object was found; name both under `resources`
