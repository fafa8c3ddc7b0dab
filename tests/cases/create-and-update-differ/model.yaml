# warning[G301]: the properties `signText` and `sign_text` would both be the attribute `sign_text`
#   --> openapi.yaml:42:9
#    |
# 42 |         sign_text: {type: string}
#    |         ^^^^^^^^^ this one is left out
#    |
#   ::: openapi.yaml:28:9
#    |
# 28 |         signText: {type: string}
#    |         -------- this one is kept
#    |
#    = help: to use the other property, write `resources: {bed: {attributes: {sign_text: {from: sign_text}}}}` in the mapping; to keep both, write `resources: {bed: {attributes: {sign_text_2: {from: sign_text}}}}`
# warning[G105]: `ghost` is required but not listed in `properties`, so requests may lack it
#   --> openapi.yaml:20:5
#    |
# 20 |     Bed:
#    |     ^^^ this schema
#    |
#    = help: describe it under `properties`, or set `undocumented` in an entry for it under `attributes` in the mapping
# warning[G303]: `$$` is required, but no Terraform name can be derived from it
#   --> openapi.yaml:30:9
#    |
# 30 |         $$: {type: string}
#    |         ^^ this property
#    |
#    = help: write `NAME: {from: $$}` among the `attributes` of the resource in the mapping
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
      cover:
        wire: cover
        kind:
          object:
            foil:
              wire: foil
              kind:
                object:
                  colour:
                    wire: colour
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
                  size:
                    wire: size
                    kind: integer
                    presence: optional_computed
                    plan: keeps_prior_value
                    replaces: true
                    sent: on_create
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: it is optional in requests, and responses return the server's value if it is omitted
                    - rule: replace.create_only
                      because: the create request accepts it, and the update request does not
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
            net:
              wire: net
              kind:
                object:
                  mesh:
                    wire: mesh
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
                  size:
                    wire: size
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
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      ghost:
        wire: ghost
        kind: json
        presence: optional
        plan: as_configured
        replaces: true
        sent: on_create
        returned: never
        equality: json
        description: The API's document requires this property but does not describe it.
        reasons:
        - rule: request.needs
          because: the create request requires it without describing it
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
      qu:
        wire: 区
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      sign_text:
        wire: signText
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      state:
        wire: state
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - planned
          - sown
        reasons:
        - rule: presence.required
          because: the create request requires it
      step:
        wire: step
        kind: string
        presence: constant
        plan: as_configured
        sent: on_create
        returned: never
        equality: exact
        default:
          string: dig
        reasons:
        - rule: presence.constant
          because: requests require it, and only one value is allowed
      step_on_update:
        wire: step
        kind: string
        presence: constant
        plan: as_configured
        sent: on_update
        returned: never
        equality: exact
        default:
          string: rake
        reasons:
        - rule: presence.constant
          because: the update request allows only this value, and the create request another
        - rule: sent.repeated
          because: it identifies the request
      water:
        wire: water
        kind:
          object:
            by:
              wire: by
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              reset: server
              equality: exact
              validators:
              - one_of:
                - hose
                - can
              example:
                string: can
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
              - rule: removal.resets
                because: removing it lets the server choose the value again
            setup:
              wire: setup
              kind:
                object:
                  litres:
                    wire: litres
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
                  tap:
                    wire: tap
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
        - at_most: '9'
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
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
        always:
        - step_on_update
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
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 5 of the create''s 9 fields (9)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: attribute.dropped
      because: '`$$` is left out: no Terraform name can be derived from it'
    - rule: attribute.dropped
      because: '`sign_text` is left out: `signText` already has its attribute name, `sign_text`'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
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
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: garden_bed
  reason: '`$$` is left out: no Terraform name can be derived from it'
- subject: garden_bed
  reason: '`sign_text` is left out: `signText` already has its attribute name, `sign_text`'
