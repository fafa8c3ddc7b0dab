name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example.com
  environment: GARDEN_ENDPOINT
resources:
  garden_pump:
    at: /pumps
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
      source:
        wire: source
        kind:
          object:
            barrel:
              wire: barrel
              kind:
                object:
                  type:
                    wire: type
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: barrel
                    reasons:
                    - rule: presence.tells_apart
                      because: its value selects the object's variant
                  volume:
                    wire: volume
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
              - rule: name.constant
                because: 'it is named after its constant; `rename: volume` gives it the name of its schema or members'
            canal:
              wire: canal
              kind:
                object:
                  bank:
                    wire: bank
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  type:
                    wire: type
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: canal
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
              - rule: name.constant
                because: 'it is named after its constant; `rename: bank` gives it the name of its schema or members'
            river:
              wire: river
              kind:
                object:
                  bank:
                    wire: bank
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  type:
                    wire: type
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: river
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
              - rule: name.constant
                because: 'it is named after its constant; `rename: bank` gives it the name of its schema or members'
            well_depth:
              wire: well_depth
              kind:
                object:
                  depth:
                    wire: depth
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  type:
                    wire: type
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: well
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
              - rule: name.constant
                because: 'it is named after its constant; `rename: depth` gives it the name of its schema or members'
            well_shaft:
              wire: well_shaft
              kind:
                object:
                  shaft:
                    wire: shaft
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  type:
                    wire: type
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: well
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
              - rule: name.constant
                because: 'it is named after its constant; `rename: shaft` gives it the name of its schema or members'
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
        path: /pumps
        body: by_method
      read:
        method: GET
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pumps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pumps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /pumps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pumps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /pumps/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /pumps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pump` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_tap:
    at: /taps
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
      source:
        wire: source
        kind:
          object:
            depth:
              wire: depth
              kind:
                object:
                  depth:
                    wire: depth
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  type:
                    wire: type
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    validators:
                    - one_of:
                      - cold
                      - warm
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
            volume:
              wire: volume
              kind:
                object:
                  type:
                    wire: type
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    validators:
                    - one_of:
                      - cold
                      - warm
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  volume:
                    wire: volume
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
        path: /taps
        body: by_method
      read:
        method: GET
        path: /taps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /taps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /taps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/taps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /taps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /taps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /taps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /taps/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /taps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tap` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_pump:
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
    attributes: garden_pump
    read:
      method: GET
      path: /pumps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_tap:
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
    attributes: garden_tap
    read:
      method: GET
      path: /taps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
