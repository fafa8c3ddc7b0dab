name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_house:
    at: /house
    attributes:
      heating:
        wire: heating
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      version:
        wire: version
        kind: integer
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
      window:
        wire: window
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
    operations:
      create:
        method: PUT
        path: /house
        body: by_method
      read:
        method: GET
        path: /house
        body: by_method
      update:
        method: PUT
        path: /house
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
    - rule: singleton
      because: one object is read and written at a fixed path
    - rule: create.singleton
      because: '`PUT /house` scores 8: PUT on the singleton (8)'
    - rule: read.singleton
      because: '`GET /house` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PUT /house` scores 8: PUT on the singleton (8)'
    - rule: name.noun
      because: '`house` is the last noun of its path'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  faults_house:
    lookup: one
    arguments: {}
    attributes: faults_house
    read:
      method: GET
      path: /house
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
