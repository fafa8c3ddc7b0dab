# warning[G106]: the default of `badge` violates its schema: it does not match the pattern
#   --> openapi.yaml:28:40
#    |
# 28 |         badge: {type: string, default: "A 1", pattern: "^[a-z]+$"}
#    |                                        ^^^^^ the default
#    |
#    = help: correct the default or the schema; until then the server chooses the value
# warning[G106]: the default of `depth` violates its schema: it is less than 1
#   --> openapi.yaml:31:41
#    |
# 31 |         depth: {type: integer, default: 0, minimum: 1}
#    |                                         ^ the default
#    |
#    = help: correct the default or the schema; until then the server chooses the value
# warning[G106]: the default of `rooms` violates its schema: element 0: it has more than 3 characters
#   --> openapi.yaml:30:76
#    |
# 30 |         rooms: {type: array, items: {type: string, maxLength: 3}, default: [hall]}
#    |                                                                            ^ the default
#    |
#    = help: correct the default or the schema; until then the server chooses the value
# warning[G106]: the default of `step` violates its schema: it is not a multiple of 0.25
#   --> openapi.yaml:29:39
#    |
# 29 |         step: {type: number, default: 0.3, multipleOf: 0.25}
#    |                                       ^^^ the default
#    |
#    = help: correct the default or the schema; until then the server chooses the value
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
      badge:
        wire: badge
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
      depth:
        wire: depth
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - at_least: '1'
        reasons:
        - rule: presence.server_default
          because: the document specifies a default, which the server fills in
        - rule: removal.resets
          because: removing it lets the server choose the value again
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
      mode:
        wire: mode
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        default:
          string: cold
        validators:
        - pattern: ^[a-z]+$
        reasons:
        - rule: presence.required_default
          because: requests require it, and the document specifies a default
      rooms:
        wire: rooms
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        validators:
        - length_at_most: 3
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      size:
        wire: size
        kind:
          object:
            width:
              wire: width
              kind: integer
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              reset: server
              equality: exact
              validators:
              - at_least: '1'
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
              - rule: removal.resets
                because: removing it lets the server choose the value again
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        default:
          json: '{"width":2}'
        reasons:
        - rule: presence.required_default
          because: requests require it, and the document specifies a default
      step:
        wire: step
        kind: number
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - multiple_of: '0.25'
        reasons:
        - rule: presence.server_default
          because: the document specifies a default, which the server fills in
        - rule: removal.resets
          because: removing it lets the server choose the value again
      tags:
        wire: tags
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        default:
          json: '["a","b"]'
        validators:
        - size_at_most: 2
        reasons:
        - rule: presence.required_default
          because: requests require it, and the document specifies a default
        - rule: collection.unordered
          because: servers often reorder collections of this name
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
