# note[G304]: `gate.path.gate` contains itself, so it is JSON text from there on
#   --> openapi.yaml:31:5
#    |
# 31 |     Gate: {type: object, properties: {path: {$ref: "#/components/schemas/Path"}}}
#    |     ^^^^ this schema
#    |
#    = help: write it with jsonencode; nothing is lost
# note[G304]: `path.gate.path` contains itself, so it is JSON text from there on
#   --> openapi.yaml:32:5
#    |
# 32 |     Path: {type: object, properties: {gate: {$ref: "#/components/schemas/Gate"}}}
#    |     ^^^^ this schema
#    |
#    = help: write it with jsonencode; nothing is lost
# note[G307]: 4 attributes of `bed` may be secrets, and Terraform shows them
#   --> openapi.yaml:30:65
#    |
# 30 |     Fence: {type: object, properties: {height: {type: integer}, pin: {type: string}}}
#    |                                                                 ^^^ `east.pin`
#    |
#   ::: openapi.yaml:30:65
#    |
# 30 |     Fence: {type: object, properties: {height: {type: integer}, pin: {type: string}}}
#    |                                                                 --- `north.pin`
#    |
#   ::: openapi.yaml:30:65
#    |
# 30 |     Fence: {type: object, properties: {height: {type: integer}, pin: {type: string}}}
#    |                                                                 --- `south.pin`
#    |
#   ::: openapi.yaml:30:65
#    |
# 30 |     Fence: {type: object, properties: {height: {type: integer}, pin: {type: string}}}
#    |                                                                 --- `west.pin`
#    |
#    = help: write `east.pin: {sensitive: true}` in the mapping under `resources: bed: attributes:` to hide it, or `{sensitive: false}` if it is none
name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
    attributes:
      east:
        wire: east
        kind:
          object: fence
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      gate:
        wire: gate
        kind:
          object:
            path:
              wire: path
              kind:
                object:
                  gate:
                    wire: gate
                    kind: json
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: json
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
                    - rule: kind.json
                      because: the schema contains itself
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
      north:
        wire: north
        kind:
          object: fence
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      path:
        wire: path
        kind:
          object:
            gate:
              wire: gate
              kind:
                object:
                  path:
                    wire: path
                    kind: json
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: json
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
                    - rule: kind.json
                      because: the schema contains itself
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      south:
        wire: south
        kind:
          object:
            height:
              wire: height
              kind: integer
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the request that makes the object requires it
            pin:
              wire: pin
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      west:
        wire: west
        kind:
          object:
            height:
              wire: height
              kind: integer
              presence: computed
              plan: changes_on_update
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.answer_only
                because: no request takes it
              - rule: plan.volatile
                because: a change of the object may change it too
            pin:
              wire: pin
              kind: string
              presence: computed
              plan: changes_on_update
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.answer_only
                because: no request takes it
              - rule: plan.volatile
                because: a change of the object may change it too
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 7 of the create''s 7 fields (9)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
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
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
objects:
  fence:
    height:
      wire: height
      kind: integer
      presence: optional_computed
      plan: keeps_prior_value
      sent: always
      returned: always
      equality: exact
      reasons:
      - rule: presence.optional_in_answer
        because: requests may have it, and answers show what the server chose otherwise
    pin:
      wire: pin
      kind: string
      presence: optional_computed
      plan: keeps_prior_value
      sent: always
      returned: always
      equality: exact
      reasons:
      - rule: presence.optional_in_answer
        because: requests may have it, and answers show what the server chose otherwise
