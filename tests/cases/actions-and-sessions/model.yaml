# warning[G202]: the document has no GET at `/jobs/{job.id}`
#  --> mapping.yaml:6:29
#   |
# 6 |     wait: {operation: {url: "/jobs/{job.id}", field: state, done: [DONE]}}
#   |                             ^^^^^^^^^^^^^^^^ polled for the operation's status
#   |
#   = help: use the path of a GET operation; nothing needs doing if the API has it and only the document omits it
name: kiosk
registry: acme/kiosk
version: 0.1.0
title: Kiosk
endpoint:
  default: https://kiosk.example
  environment: KIOSK_ENDPOINT
data_sources:
  kiosk_drink:
    lookup: one
    arguments:
      drink_id:
        wire: drinkId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        example:
          string: '1'
    attributes:
      drink_id:
        wire: drinkId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        example:
          string: '1'
      id:
        wire: id
        kind: integer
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
    read:
      method: GET
      path: /drinks/{drinkId}
      path_parameters:
        drinkId: drink_id
      body: by_method
    reasons:
    - rule: group.item
      because: '`/drinks/{drinkId}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /drinks/{drinkId}` scores 10: GET on the item (10)'
    - rule: name.noun
      because: '`drink` is the last noun of its path'
actions:
  kiosk_drink_taste:
    arguments:
      drink_id:
        wire: drinkId
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    call:
      method: POST
      path: /drinks/{drinkId}:taste
      path_parameters:
        drinkId: drink_id
      body: none
    reasons:
    - rule: action.post
      because: it is a POST below an object that creates no new object
  kiosk_stir:
    description: Stirs a drink.
    arguments:
      drink_id:
        wire: drinkId
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      quietly:
        wire: quietly
        kind: boolean
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      spoon:
        wire: spoon
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - long
          - short
        reasons:
        - rule: presence.required
          because: the create request requires it
      times:
        wire: times
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
    call:
      method: POST
      path: /drinks/{drinkId}/stir
      path_parameters:
        drinkId: drink_id
      query:
        quietly:
          attribute: quietly
      body: by_method
    waits:
    - after:
      - create
      - update
      - delete
      sign:
        path: /jobs/{job.id}
      field: state
      done:
      - DONE
    limit: 90
    tells:
    - status
    reasons:
    - rule: action.mapping
      because: the mapping lists it under `actions`
    - rule: attribute.dropped
      because: '`seen` is left out: it is forbidden in requests and absent from responses'
    - rule: lock.entry
      because: '`wait` is `00f1f9b2`'
ephemeral:
  kiosk_session:
    attributes:
      expires_in:
        wire: expires_in
        kind: integer
        presence: computed
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
      id:
        wire: id
        kind: string
        presence: computed
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
      password:
        wire: password
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: sensitive.format
          because: the document marks it as a password
      token:
        wire: token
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
        - rule: sensitive.name
          because: its name suggests a secret
      user:
        wire: user
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
    open:
      method: POST
      path: /sessions
      body: by_method
      unwraps: /session
    renew:
      method: POST
      path: /sessions/{sessionId}/renew
      path_parameters:
        sessionId: id
      body:
        only:
        - token
    close:
      method: DELETE
      path: /sessions/{sessionId}
      path_parameters:
        sessionId: id
      body: by_method
    expires:
      in: expires_in
    reasons:
    - rule: ephemeral.mapping
      because: the mapping lists it
    - rule: expires.name
      because: '`expires_in` in the response is named like an expiry time'
skipped:
- subject: /drinks/{drinkId}
  reason: 'only a data source: no operation creates it'
  deliberate: true
