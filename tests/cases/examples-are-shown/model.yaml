name: desk
registry: acme/desk
version: 0.1.0
title: Desk
endpoint:
  default: ''
  environment: DESK_ENDPOINT
resources:
  desk_lamp:
    at: /lamps
    attributes:
      colour:
        wire: colour
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - red
          - blue
        reasons:
        - rule: presence.required
          because: the create request requires it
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
          because: it fills the path parameter `{id}`
      lamp_count:
        wire: count
        kind: integer
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - at_most: '9'
        example:
          number: '7'
        reasons:
        - rule: presence.required
          because: the create request requires it
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: Anna
        reasons:
        - rule: presence.required
          because: the create request requires it
      ranges:
        wire: ranges
        kind:
          list: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: cidr
        validators:
        - form: cidr
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: format.cidr
          because: a CIDR range has a fixed syntax; a single address is also accepted
      rooms:
        wire: rooms
        kind:
          list: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          json: '["hall","attic"]'
        reasons:
        - rule: presence.required
          because: the create request requires it
      secret:
        wire: secret
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: sensitive.name
          because: its name suggests a secret
      shelf:
        wire: shelf
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: S 1
        reasons:
        - rule: presence.required
          because: the create request requires it
    operations:
      create:
        method: POST
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /lamps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /lamps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 7 of the create''s 7 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.example
      because: '{"colour":"purple","lamp_count":7,"name":"Anna","secret":null}'
data_sources:
  desk_lamp:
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
    attributes: desk_lamp
    read:
      method: GET
      path: /lamps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
