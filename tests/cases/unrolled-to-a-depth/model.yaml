# note[G304]: `beside` is recursive, so it becomes a JSON string where it repeats
#   --> openapi.yaml:18:5
#    |
# 18 |     Bed:
#    |     ^^^ this schema
#    |
#    = help: nothing needs doing: configurations set it with `jsonencode`, and no data is lost
# note[G304]: `parts.parts.parts.parts` is recursive, so it becomes a JSON string where it repeats
#   --> openapi.yaml:27:62
#    |
# 27 |     Part: {type: object, properties: {label: {type: string}, parts: {type: array, items: {$ref: "#/components/schemas/Part"}}}}
#    |                                                              ^^^^^ this schema
#    |
#    = help: nothing needs doing: configurations set it with `jsonencode`, and no data is lost
# note[G304]: `soil.below.soil.below.soil` is recursive, so it becomes a JSON string where it repeats
#   --> openapi.yaml:28:5
#    |
# 28 |     Soil: {type: object, properties: {kind: {type: string}, below: {$ref: "#/components/schemas/Layer"}}}
#    |     ^^^^ this schema
#    |
#    = help: nothing needs doing: configurations set it with `jsonencode`, and no data is lost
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
          because: it fills the path parameter `{bedId}`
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
      parts:
        wire: parts
        kind:
          list:
            object:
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
              parts:
                wire: parts
                kind:
                  list:
                    object:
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
                      parts:
                        wire: parts
                        kind:
                          list:
                            object:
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
                              parts:
                                wire: parts
                                kind:
                                  list: json
                                presence: optional
                                plan: as_configured
                                sent: always
                                returned: always
                                reset: empty
                                equality: exact
                                reasons:
                                - rule: removal.clears
                                  because: it is empty unless it is configured, so removing it clears it
                                - rule: kind.json
                                  because: the schema is recursive
                        presence: optional
                        plan: as_configured
                        sent: always
                        returned: always
                        reset: empty
                        equality: exact
                        reasons:
                        - rule: removal.clears
                          because: it is empty unless it is configured, so removing it clears it
                presence: optional
                plan: as_configured
                sent: always
                returned: always
                reset: empty
                equality: exact
                reasons:
                - rule: removal.clears
                  because: it is empty unless it is configured, so removing it clears it
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `max_depth`
      soil:
        wire: soil
        kind:
          object:
            below:
              wire: below
              kind:
                object:
                  depth:
                    wire: depth
                    kind: integer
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
                  soil:
                    wire: soil
                    kind:
                      object:
                        below:
                          wire: below
                          kind:
                            object:
                              depth:
                                wire: depth
                                kind: integer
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
                              soil:
                                wire: soil
                                kind: json
                                presence: optional_computed
                                plan: keeps_prior_value
                                sent: always
                                returned: always
                                reset: server
                                equality: json
                                reasons:
                                - rule: presence.optional_in_answer
                                  because: it is optional in requests, and responses return the server's value if it is omitted
                                - rule: removal.resets
                                  because: removing it lets the server choose the value again
                                - rule: kind.json
                                  because: the schema is recursive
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
                        kind:
                          wire: kind
                          kind: string
                          presence: optional_computed
                          plan: keeps_prior_value
                          sent: always
                          returned: always
                          equality: exact
                          reasons:
                          - rule: presence.optional_in_answer
                            because: it is optional in requests, and responses return the server's value if it is omitted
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
            kind:
              wire: kind
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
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
        - rule: mapping.attribute
          because: the mapping sets `max_depth`
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      update:
        method: PUT
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{bedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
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
      path: /beds/{bedId}
      path_parameters:
        bedId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`attributes` is `4d1ae21b`'
