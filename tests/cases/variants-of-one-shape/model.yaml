name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_mill:
    at: /mills
    attributes:
      drive:
        wire: drive
        kind:
          object:
            tide:
              wire: tide
              kind:
                object:
                  gear:
                    wire: gear
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  site:
                    wire: site
                    kind: string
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
                  speed:
                    wire: speed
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
            water:
              wire: water
              kind:
                object:
                  gear:
                    wire: gear
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  river:
                    wire: river
                    kind: string
                    presence: computed
                    plan: changes_on_update
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.answer_only
                      because: no request accepts it
                    - rule: plan.volatile
                      because: an update of the object may change it
                  site:
                    wire: site
                    kind: string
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
                  speed:
                    wire: speed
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
            wind:
              wire: wind
              kind:
                object:
                  gear:
                    wire: gear
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  sails:
                    wire: sails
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
                  site:
                    wire: site
                    kind: string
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
                  speed:
                    wire: speed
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
      type:
        wire: type
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: on_create
        returned: always
        equality: exact
        validators:
        - one_of:
          - wind
          - water
          - tide
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /mills
        body: by_method
      read:
        method: GET
        path: /mills/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /mills/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /mills/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/mills/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /mills` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /mills/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /mills/{id}` scores 9: PATCH on the item with 2 of the create''s 3 fields (9)'
    - rule: delete.item
      because: '`DELETE /mills/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`mill` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_mill:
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
    attributes: acme_mill
    read:
      method: GET
      path: /mills/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
