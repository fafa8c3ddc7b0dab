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
        example:
          string: red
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - at_most: '5'
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: Dora
        reasons:
        - rule: presence.required
          because: the create request requires it
      power:
        wire: power
        kind:
          object:
            plug:
              wire: plug
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              reset: empty
              equality: exact
              validators:
              - length_at_most: 1
              example:
                string: C
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
            watts:
              wire: watts
              kind: integer
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              reset: server
              equality: exact
              example:
                number: '40'
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
              - rule: removal.resets
                because: removing it lets the server choose the value again
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      shelf:
        wire: shelf
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        example:
          string: top
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
    operations:
      create:
        method: POST
        path: /lamps
        body: by_method
        wraps: lamp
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
        wraps: lamp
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
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `lamp`
    - rule: update.wrap
      because: the request is an envelope around `lamp`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.example
      because: '{"colour":"red","lamp_count":7,"name":"Anna","power":{"plug":"C","watts":40}}'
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
