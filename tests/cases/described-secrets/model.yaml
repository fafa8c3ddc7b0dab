name: yard
registry: acme/yard
version: 0.1.0
title: Yard
endpoint:
  default: ''
  environment: YARD_ENDPOINT
resources:
  yard_hall:
    at: /halls
    attributes:
      door:
        wire: door
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        description: The password of the door.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      lock:
        wire: lock
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        description: The name of the stored password.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      pem:
        wire: pem
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
    operations:
      create:
        method: POST
        path: /halls
        body: by_method
      read:
        method: GET
        path: /halls/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /halls/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/halls/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /halls` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /halls/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /halls/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`hall` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_relay:
    at: /relays
    attributes:
      boarding_pass:
        wire: boarding_pass
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
      cvv:
        wire: cvv
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      d:
        wire: d
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      database:
        wire: database
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      db_pass:
        wire: db_pass
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      email:
        wire: email
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        description: The address. This data requires a bearer token.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      endpoint:
        wire: endpoint
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        example:
          string: https://db.example:8443/a@b
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      hall_id:
        wire: hall_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.key
          because: 'it is write-only, but only names an object; `sensitive: true` hides it'
      header:
        wire: header
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        description: Its value. This secret is sent with each request.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      jwk:
        wire: jwk
        kind:
          object:
            d:
              wire: d
              kind: string
              presence: required
              plan: as_configured
              replaces: true
              sent: always
              returned: always
              sensitive: true
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
              - rule: replace.create_only
                because: the create request accepts it, and the update request does not
              - rule: sensitive.described
                because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
            e:
              wire: e
              kind: string
              presence: required
              plan: as_configured
              replaces: true
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
              - rule: replace.create_only
                because: the create request accepts it, and the update request does not
            kty:
              wire: kty
              kind: string
              presence: required
              plan: as_configured
              replaces: true
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
              - rule: replace.create_only
                because: the create request accepts it, and the update request does not
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      md5:
        wire: md5
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        description: The plaintext peering password.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      priv_key:
        wire: priv_key
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      prompt:
        wire: prompt
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        description: The label above the password field.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      secret_id:
        wire: secret_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.write_only
          because: the document marks it as write-only
      signing_key:
        wire: signing_key
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        description: The id of the key that signs.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
    operations:
      create:
        method: POST
        path: /relays
        body: by_method
      read:
        method: GET
        path: /relays/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /relays/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/relays/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /relays` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /relays/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /relays/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`relay` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  yard_hall:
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
    attributes: yard_hall
    read:
      method: GET
      path: /halls/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_relay:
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
    attributes: yard_relay
    read:
      method: GET
      path: /relays/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
references:
  yard_relay:
    hall_id:
      resource: yard_hall
      attribute: id
      evidence: operations
