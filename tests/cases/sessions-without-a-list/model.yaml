name: town
registry: acme/town
version: 0.1.0
title: Town
endpoint:
  default: ''
  environment: TOWN_ENDPOINT
ephemeral:
  town_lamp_token:
    attributes:
      expires_at:
        wire: expires_at
        kind: string
        presence: computed
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
      lamp_id:
        wire: lampId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
          because: no request takes it
        - rule: sensitive.name
          because: secrets are called so
    open:
      method: POST
      path: /lamps/{lampId}/tokens
      path_parameters:
        lampId: lamp_id
      body: none
    expires:
      at: expires_at
    reasons:
    - rule: expires.name
      because: '`expires_at` of the answer can only tell the end'
    - rule: ephemeral.session
      because: a POST answers a secret that ends or can be given back
  town_session:
    attributes:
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
          because: no request takes it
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
          because: no request takes it
        - rule: sensitive.name
          because: secrets are called so
    open:
      method: POST
      path: /sessions
      body: none
    close:
      method: DELETE
      path: /sessions/{sessionId}
      path_parameters:
        sessionId: id
      body: by_method
    reasons:
    - rule: ephemeral.session
      because: a POST answers a secret that ends or can be given back
skipped:
- subject: POST /credentials
  reason: '`credentials` is an action: nothing below its path is one object that it makes'
- subject: POST /lamps/{lampId}/rotate-token
  reason: '`rotate-token` is an action: nothing below its path is one object that it makes'
- subject: POST /tickets
  reason: '`tickets` is an action: nothing below its path is one object that it makes'
