name: acme
registry: acme/acme
version: 0.1.0
title: Acme API
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_config_lighting:
    at: /config/lighting/patch
    attributes:
      colour:
        wire: colour
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        clear: empty
        reset: server
        equality: exact
        reasons:
        - rule: presence.imported_setting
          because: 'a setting that was never configured keeps its value; `colour: {optional: true}` clears it'
      dim_at_night:
        wire: dimAtNight
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.flag
          because: removing it restores the server's default, or else false
      level:
        wire: level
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
    operations:
      create:
        method: PATCH
        path: /config/lighting/patch
        body: by_method
      read:
        method: GET
        path: /config/lighting/get
        body: by_method
      update:
        method: PATCH
        path: /config/lighting/patch
        body: by_method
    import: []
    on_destroy: forget
    schema_version: 0
    doubts:
    - rule: delete.none
      because: no operation deletes it
      confidence: medium
      alternatives:
      - 'on_destroy: forget'
    reasons:
    - rule: create.evidence
      because: '`GET /config/lighting/get` returns the schema that `PATCH /config/lighting/patch` takes'
    - rule: operations.paired
      because: '{"create":{"call":"PATCH /config/lighting/patch"},"read":{"call":"GET /config/lighting/get","unwrap":""}}'
    - rule: name.singleton
      because: '`config_lighting` is named after its parent'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_heating_configuration:
    at: /heating/configuration
    attributes:
      frost_guard:
        wire: frostGuard
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.flag
          because: removing it restores the server's default, or else false
      level:
        wire: level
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
      mode:
        wire: mode
        kind: string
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
    operations:
      create:
        method: POST
        path: /heating/configuration
        body: by_method
      read:
        method: GET
        path: /heating/configuration
        body: by_method
        unwraps: /heatingConfig
      update:
        method: POST
        path: /heating/configuration
        body: by_method
    import: []
    on_destroy: forget
    schema_version: 0
    doubts:
    - rule: delete.none
      because: no operation deletes it
      confidence: medium
      alternatives:
      - 'on_destroy: forget'
    reasons:
    - rule: create.evidence
      because: '`GET /heating/configuration` returns the schema that `POST /heating/configuration` takes'
    - rule: operations.paired
      because: '{"create":{"call":"POST /heating/configuration"},"read":{"call":"GET /heating/configuration","unwrap":"/heatingConfig"}}'
    - rule: name.singleton
      because: '`heating_configuration` is named after its parent'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: read.unwrap
      because: the response is an envelope around `/heatingConfig`
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_config_lighting:
    lookup: one
    arguments: {}
    attributes: acme_config_lighting
    read:
      method: GET
      path: /config/lighting/get
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_heating_configuration:
    lookup: one
    arguments: {}
    attributes: acme_heating_configuration
    read:
      method: GET
      path: /heating/configuration
      body: by_method
      unwraps: /heatingConfig
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
