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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: identity.path_parameter
          because: '`{lampId}` of the path is filled from it'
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
      because: '`POST /lamps` scores 12: POST on the collection (10), returns what the read returns (+2)'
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
      because: neither a status code nor a state calls for a wait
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
      because: it reads what the resource reads
skipped:
- subject: GET /shelves/{shelfId}
  reason: the mapping's `generate` leaves out what would call it
  deliberate: true
- subject: POST /lamps/{lampId}/blink
  reason: '`blink` is an action: nothing below its path is one object that it makes'
  deliberate: true
- subject: POST /shelves
  reason: the mapping's `generate` leaves out what would call it
  deliberate: true
- subject: lampshop_shelf
  reason: the mapping's `generate` leaves this data source out
  deliberate: true
- subject: lampshop_shelf
  reason: the mapping's `generate` leaves this resource out
  deliberate: true
