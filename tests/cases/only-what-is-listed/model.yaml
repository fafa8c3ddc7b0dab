name: lampshop
registry: acme/lampshop
version: 0.1.0
title: Lamp Shop
endpoint:
  default: ''
  environment: LAMPSHOP_ENDPOINT
resources:
  lampshop_lamp:
    at: /lamps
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
          because: it fills the path parameter `{lampId}`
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
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{lampId}
        path_parameters:
          lampId: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{lampId}
        path_parameters:
          lampId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{lampId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /lamps/{lampId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /lamps/{lampId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{lampId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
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
        returned: always
        equality: exact
    attributes: lampshop_lamp
    read:
      method: GET
      path: /lamps/{lampId}
      path_parameters:
        lampId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: GET /shelves/{shelfId}
  reason: the mapping's `generate` excludes the type that would use it
  deliberate: true
- subject: POST /lamps/{lampId}/blink
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
  deliberate: true
- subject: POST /shelves
  reason: the mapping's `generate` excludes the type that would use it
  deliberate: true
- subject: lampshop_shelf
  reason: the mapping's `generate` excludes this data source
  deliberate: true
- subject: lampshop_shelf
  reason: the mapping's `generate` excludes this resource
  deliberate: true
