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
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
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
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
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
          because: it fills the path parameter `{bedId}`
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
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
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
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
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
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the value's variants
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        clear: always_null
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: clear.required_nullable
          because: it is required but nullable, and a required Terraform attribute cannot be null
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
          because: the create request requires it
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
                      because: the create request requires it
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
                      because: its value selects the object's variant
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
                      because: the create request requires it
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
                      because: the create request requires it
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
                      because: its value selects the object's variant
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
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
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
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
                because: its value selects the object's variant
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
                because: the create request requires it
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
                because: the create request requires it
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
                because: its value selects the object's variant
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
                because: its value selects the object's variant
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
                because: the create request requires it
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
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /sheds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: it uses the read operation of the resource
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
        because: the create request requires it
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
        because: the create request requires it
