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
      crops:
        wire: crops
        kind:
          object:
            list:
              wire: list
              kind:
                list: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              whole: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the value may have
            text:
              wire: text
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              whole: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the value may have
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      edge:
        wire: edge
        kind:
          object:
            box:
              wire: box
              kind:
                object:
                  age:
                    wire: age
                    kind: integer
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: box
                    reasons:
                    - rule: presence.tells_apart
                      because: its value says which form the object has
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
            brick:
              wire: brick
              kind:
                object:
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: brick
                    reasons:
                    - rule: presence.tells_apart
                      because: its value says which form the object has
                  rows:
                    wire: rows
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
            stone:
              wire: stone
              kind:
                object:
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: stone
                    reasons:
                    - rule: presence.tells_apart
                      because: its value says which form the object has
                  rows:
                    wire: rows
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
      net:
        wire: net
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality:
          form: ipv4
        validators:
        - pattern: ^[0-9.]+/[0-9]+$
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: format.ipv4
          because: an address has a fixed grammar
      parent:
        wire: parent
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        clear: always_null
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: clear.required_nullable
          because: requests must have it and it may be null, which a required attribute cannot be
        - rule: request.needs
          because: the update's body requires it
      soil:
        wire: soil
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - clay
          - sand
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      tool:
        wire: tool
        kind:
          object:
            hose:
              wire: hose
              kind:
                object:
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: Hose
                    reasons:
                    - rule: presence.tells_apart
                      because: its value says which form the object has
                  metres:
                    wire: metres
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
            rake:
              wire: rake
              kind:
                object:
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: Rake
                    reasons:
                    - rule: presence.tells_apart
                      because: its value says which form the object has
                  teeth:
                    wire: teeth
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
      width:
        wire: width
        kind:
          scalar: text_or_number
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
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
        always:
        - parent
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
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 8 of the create''s 8 fields (9)'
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
