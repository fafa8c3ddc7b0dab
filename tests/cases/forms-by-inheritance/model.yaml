# warning[G105]: no value of the discriminator `kind` names a schema that extends this one
#   --> openapi.yaml:82:3
#    |
# 82 |   Feed:
#    |   ^^^^ read as one object with the properties of all variants
#    |
#    = help: map each value to its schema in the discriminator's `mapping`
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
                because: its value selects the object's variant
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
                because: its value selects the object's variant
            shoes:
              wire: shoes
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
                because: its value selects the object's variant
            rider:
              wire: rider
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
            shoes:
              wire: shoes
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
      because: '`POST /animals` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /animals/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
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
                because: the create request requires it
            sacks:
              wire: sacks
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
          because: the create request requires it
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
                because: it is optional in requests, and responses return the server's value if it is omitted
            pitch:
              wire: pitch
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
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: goat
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
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: horse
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
            since:
              wire: since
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
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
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
      because: '`POST /boxes` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /boxes/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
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
      because: it uses the read operation of the resource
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
      because: it uses the read operation of the resource
