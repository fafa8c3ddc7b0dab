name: yard
registry: acme/yard
version: 0.1.0
title: Yard
endpoint:
  default: ''
  environment: YARD_ENDPOINT
resources:
  yard_gate:
    at: /gates
    attributes:
      access_key:
        wire: access_key
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: sensitive.suspected
          because: 'its name is that of a secret; `sensitive: false` shows it'
      back:
        wire: back
        kind:
          object:
            pin:
              wire: pin
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              reset: empty
              equality: exact
              example:
                string: '4711'
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
              - rule: sensitive.dismissed
                because: its name or description suggests a secret, but `declined` dismisses that
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      cookie:
        wire: cookie
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: sensitive.likely
          because: its name or description suggests a secret
        - rule: identity.path_parameter
          because: it fills the path parameter `{cookie}`
      env_vars:
        wire: env_vars
        kind:
          list:
            object:
              name:
                wire: name
                kind: string
                presence: optional_computed
                plan: keeps_prior_value
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.optional_in_answer
                  because: it is optional in requests, and responses return the server's value if it is omitted
              value:
                wire: value
                kind: string
                presence: optional
                plan: as_configured
                sent: always
                returned: always
                sensitive: true
                reset: empty
                equality: exact
                reasons:
                - rule: removal.clears
                  because: it is empty unless it is configured, so removing it clears it
                - rule: sensitive.suspected
                  because: 'it is the value of a variable, a header or a file, which may be a secret; `sensitive: false` shows it'
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      front:
        wire: front
        kind:
          object:
            pin:
              wire: pin
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              sensitive: true
              reset: empty
              equality: exact
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
              - rule: sensitive.suspected
                because: 'its name or description suggests a secret; `sensitive: false` shows it'
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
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
      otp:
        wire: otp
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
      root_key:
        wire: root_key
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: sensitive.suspected
          because: 'its name is that of key material; `sensitive: false` shows it'
      seed:
        wire: seed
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
        - rule: sensitive.likely
          because: its name or description suggests a secret
        - rule: mapping.attribute
          because: the mapping sets `sensitive`
    operations:
      create:
        method: POST
        path: /gates
        body: by_method
      read:
        method: GET
        path: /gates/{cookie}
        path_parameters:
          cookie: cookie
        body: by_method
      update:
        method: PUT
        path: /gates/{cookie}
        path_parameters:
          cookie: cookie
        body: by_method
      delete:
        method: DELETE
        path: /gates/{cookie}
        path_parameters:
          cookie: cookie
        body: by_method
      list:
        method: GET
        path: /gates
        body: by_method
    import:
    - cookie
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gates/{cookie}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gates` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gates/{cookie}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gates/{cookie}` scores 10: GET on the item (10); runner-up `GET /gates` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /gates/{cookie}` scores 8: PUT on the item with 9 of the create''s 9 fields (8)'
    - rule: delete.item
      because: '`DELETE /gates/{cookie}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /gates` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`gate` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`cookie` fills `{cookie}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /gates` contain the ids of their objects
data_sources:
  yard_gate:
    lookup: one
    arguments:
      cookie:
        wire: cookie
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - name
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: yard_gate
    read:
      method: GET
      path: /gates/{cookie}
      path_parameters:
        cookie: cookie
      body: by_method
    search:
      list:
        method: GET
        path: /gates
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /gates` returns the `name` of all objects'
  yard_gates:
    lookup:
      many: gates
    arguments: {}
    attributes:
      access_key:
        wire: access_key
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.suspected
          because: 'its name is that of a secret; `sensitive: false` shows it'
      back:
        wire: back
        kind:
          object:
            pin:
              wire: pin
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
              - rule: sensitive.dismissed
                because: its name or description suggests a secret, but `declined` dismisses that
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
      cookie:
        wire: cookie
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
        - rule: sensitive.likely
          because: its name or description suggests a secret
      env_vars:
        wire: env_vars
        kind:
          list:
            object:
              name:
                wire: name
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
              value:
                wire: value
                kind: string
                presence: computed
                plan: keeps_prior_value
                sent: always
                returned: always
                sensitive: true
                equality: exact
                reasons:
                - rule: presence.answer_only
                  because: no request accepts it
                - rule: plan.never_updated
                  because: the object is never updated
                - rule: sensitive.suspected
                  because: 'it is the value of a variable, a header or a file, which may be a secret; `sensitive: false` shows it'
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
      front:
        wire: front
        kind:
          object:
            pin:
              wire: pin
              kind: string
              presence: computed
              plan: keeps_prior_value
              sent: always
              returned: always
              sensitive: true
              equality: exact
              reasons:
              - rule: presence.answer_only
                because: no request accepts it
              - rule: plan.never_updated
                because: the object is never updated
              - rule: sensitive.suspected
                because: 'its name or description suggests a secret; `sensitive: false` shows it'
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
      name:
        wire: name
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
      otp:
        wire: otp
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
      root_key:
        wire: root_key
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.suspected
          because: 'its name is that of key material; `sensitive: false` shows it'
      seed:
        wire: seed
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
        - rule: sensitive.likely
          because: its name or description suggests a secret
        - rule: mapping.attribute
          because: the mapping sets `sensitive`
    read:
      method: GET
      path: /gates
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  yard_keypad:
    lookup: one
    arguments: {}
    attributes:
      pin:
        wire: pin
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
    read:
      method: GET
      path: /keypad
      body: by_method
    reasons:
    - rule: operations.mapping
      because: the mapping names each of its operations
actions:
  yard_open:
    arguments:
      cookie:
        wire: cookie
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      pin:
        wire: pin
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
    call:
      method: POST
      path: /gates/{cookie}/open
      path_parameters:
        cookie: cookie
      body: by_method
    reasons:
    - rule: action.mapping
      because: the mapping lists it under `actions`
ephemeral:
  yard_visit:
    attributes:
      pin:
        wire: pin
        kind: string
        presence: computed
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
    open:
      method: POST
      path: /visits
      body: none
    reasons:
    - rule: ephemeral.mapping
      because: the mapping lists it
references:
  yard_open:
    cookie:
      resource: yard_gate
      attribute: cookie
      evidence: path
