name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /plots/{identifier}/beds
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
          because: it fills the path parameter `{bed_identifier}`
      identifier:
        wire: identifier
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
          because: it fills the path parameter `{identifier}`
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /plots/{identifier}/beds
        path_parameters:
          identifier: identifier
        body: by_method
      read:
        method: GET
        path: /plots/{identifier}/beds/{bed_identifier}
        path_parameters:
          bed_identifier: id
          identifier: identifier
        body: by_method
      delete:
        method: DELETE
        path: /plots/{identifier}/beds/{bed_identifier}
        path_parameters:
          bed_identifier: id
          identifier: identifier
        body: by_method
    import:
    - identifier
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plots/{identifier}/beds/{bed_identifier}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plots/{identifier}/beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /plots/{identifier}/beds/{bed_identifier}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /plots/{identifier}/beds/{bed_identifier}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: identity.candidates
      because: '`id` is assigned by the server; runner-up `identifier` is in no body, so a create must discover it; runner-up `name` is an optional argument'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`identifier` fills `{identifier}`'
    - rule: identity.path_parameter
      because: '`id` fills `{bed_identifier}`'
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
      identifier:
        wire: identifier
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_bed
    read:
      method: GET
      path: /plots/{identifier}/beds/{bed_identifier}
      path_parameters:
        bed_identifier: id
        identifier: identifier
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
