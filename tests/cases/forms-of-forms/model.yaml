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
      cover:
        wire: cover
        kind:
          object:
            foil:
              wire: foil
              kind:
                object: foil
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
            glass:
              wire: glass
              kind:
                object: glass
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
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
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
          because: '`{bedId}` of the path is filled from it'
      mulch:
        wire: mulch
        kind:
          object:
            foil:
              wire: foil
              kind:
                object: foil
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
            glass:
              wire: glass
              kind:
                object: glass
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
          because: the request that makes the object requires it
      watering:
        wire: watering
        kind:
          object:
            can:
              wire: can
              kind:
                object:
                  litres:
                    wire: litres
                    kind: number
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
                  tool:
                    wire: tool
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: Can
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
            drip:
              wire: drip
              kind:
                object:
                  rate:
                    wire: rate
                    kind: integer
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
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
            hose:
              wire: hose
              kind:
                object:
                  metres:
                    wire: metres
                    kind: number
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
                  tool:
                    wire: tool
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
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
      because: '`POST /beds` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /beds/{bedId}` scores 10: PUT on the item (8), returns what the read returns (+2)'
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
      because: neither a status code nor a state calls for a wait
  garden_shed:
    at: /sheds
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
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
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
            weight:
              wire: weight
              kind: integer
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the request that makes the object requires it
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
      tent:
        wire: tent
        kind:
          object:
            colour:
              wire: colour
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the request that makes the object requires it
            kind:
              wire: kind
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: tent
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
      timber:
        wire: timber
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
                string: timber
              reasons:
              - rule: presence.tells_apart
                because: its value says which form the object has
            wood:
              wire: wood
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the request that makes the object requires it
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
    operations:
      create:
        method: POST
        path: /sheds
        body: by_method
      read:
        method: GET
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /sheds/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /sheds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /sheds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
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
      path: /beds/{bedId}
      path_parameters:
        bedId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  garden_shed:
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
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
objects:
  foil:
    micron:
      wire: micron
      kind: integer
      presence: required
      plan: as_configured
      sent: always
      returned: always
      equality: exact
      reasons:
      - rule: presence.required
        because: the request that makes the object requires it
  glass:
    panes:
      wire: panes
      kind: integer
      presence: required
      plan: as_configured
      sent: always
      returned: always
      equality: exact
      reasons:
      - rule: presence.required
        because: the request that makes the object requires it
