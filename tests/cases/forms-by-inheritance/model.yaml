# warning[G105]: no schema that has this one in `allOf` is called as a value of `kind`
#   --> openapi.yaml:82:3
#    |
# 82 |   Feed:
#    |   ^^^^ read as one object that may have what any of them has
#    |
#    = help: say in the `mapping` of the discriminator which value means which schema
name: stable
registry: acme/stable
version: 0.1.0
title: Stable
endpoint:
  default: https://stable.example
  environment: STABLE_ENDPOINT
resources:
  stable_animal:
    at: /animals
    attributes:
      cat:
        wire: cat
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
                string: Cat
              reasons:
              - rule: presence.tells_apart
                because: its value says which form the object has
            lives:
              wire: lives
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
      dog:
        wire: dog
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
                string: Dog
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
      equine:
        wire: equine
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
                string: Equine
              reasons:
              - rule: presence.tells_apart
                because: its value says which form the object has
            shoes:
              wire: shoes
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
      pony:
        wire: pony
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
                string: Pony
              reasons:
              - rule: presence.tells_apart
                because: its value says which form the object has
            rider:
              wire: rider
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            shoes:
              wire: shoes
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
    operations:
      create:
        method: POST
        path: /animals
        body: by_method
      read:
        method: GET
        path: /animals/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /animals/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /animals/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/animals/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /animals` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /animals/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /animals/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /animals/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /animals/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`animal` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
  stable_box:
    at: /boxes
    attributes:
      feed:
        wire: feed
        kind:
          object:
            bales:
              wire: bales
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
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              validators:
              - one_of:
                - h
                - o
              reasons:
              - rule: presence.required
                because: the request that makes the object requires it
            sacks:
              wire: sacks
              kind: integer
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
      number:
        wire: number
        kind: integer
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
      roof:
        wire: roof
        kind:
          object:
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
                because: requests may have it, and answers show what the server chose otherwise
            pitch:
              wire: pitch
              kind: integer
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
      tenant:
        wire: tenant
        kind:
          object:
            goat:
              wire: goat
              kind:
                object:
                  horns:
                    wire: horns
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
                      string: goat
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
            horse:
              wire: horse
              kind:
                object:
                  height:
                    wire: height
                    kind: number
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
                      string: horse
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
            since:
              wire: since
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
    operations:
      create:
        method: POST
        path: /boxes
        body: by_method
      read:
        method: GET
        path: /boxes/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /boxes/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /boxes/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/boxes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /boxes` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /boxes/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /boxes/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /boxes/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /boxes/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`box` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  stable_animal:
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
    attributes: stable_animal
    read:
      method: GET
      path: /animals/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  stable_box:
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
    attributes: stable_box
    read:
      method: GET
      path: /boxes/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
