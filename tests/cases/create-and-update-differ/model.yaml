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
#    = help: to take the other one, write `sign_text: {from: sign_text}` in the mapping under `resources: bed: attributes:`; to have both, give one a name of its own there, as in `sign_text_2: {from: sign_text}`
# warning[G105]: `ghost` is required and is none of the properties, so requests may lack it
#   --> openapi.yaml:20:5
#    |
# 20 |     Bed:
#    |     ^^^ this schema
#    |
#    = help: describe it under `properties`, with an overlay if the document is not yours
# warning[G303]: `$$` is required, and no Terraform name can be made of it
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
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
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
                      because: requests may have it, and answers show what the server chose otherwise
                    - rule: replace.create_only
                      because: the request that makes the object takes it, and the one that changes it does not
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the object may have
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
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
                  size:
                    wire: size
                    kind: integer
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the object may have
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
          because: the create's body requires it without describing it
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
      step:
        wire: step
        kind: string
        presence: constant
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        default:
          string: dig
        reasons:
        - rule: presence.constant
          because: requests must have it, and only one value is allowed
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
              equality: exact
              validators:
              - one_of:
                - hose
                - can
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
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
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
                  tap:
                    wire: tap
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      width:
        wire: width
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        validators:
        - at_least: '1'
        - at_most: '9'
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 5 of the create''s 9 fields (9)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: attribute.dropped
      because: '`$$` is left out: no Terraform name can be made of it'
    - rule: attribute.dropped
      because: '`sign_text` is left out: `signText` has the same Terraform name `sign_text`'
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
skipped:
- subject: garden_bed
  reason: '`$$` is left out: no Terraform name can be made of it'
- subject: garden_bed
  reason: '`sign_text` is left out: `signText` has the same Terraform name `sign_text`'
