name: acme
registry: acme/acme
version: 0.1.0
title: Members
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_member:
    at: /member
    description: The details of the member who is signed in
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
      language:
        wire: language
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
      nickname:
        wire: nickname
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.imported_setting
          because: 'a setting that was never configured keeps its value; `nickname: {optional: true}` clears it'
    operations:
      create:
        method: PUT
        path: /member
        body: by_method
      read:
        method: GET
        path: /member
        body: by_method
      update:
        method: PUT
        path: /member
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
      because: '`PUT /member` scores 8: PUT on the singleton (8)'
    - rule: read.singleton
      because: '`GET /member` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PUT /member` scores 8: PUT on the singleton (8)'
    - rule: name.noun
      because: '`member` is the last noun of its path'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_member:
    description: The details of the member who is signed in
    lookup: one
    arguments: {}
    attributes: acme_member
    read:
      method: GET
      path: /member
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
skipped:
- subject: DELETE /member/unregister
  reason: no resource uses this DELETE; the mapping can assign it to one
- subject: POST /member/register
  reason: it may create an object, but no read was found of what `DELETE /member/unregister` deletes
