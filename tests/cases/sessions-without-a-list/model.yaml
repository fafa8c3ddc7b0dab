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
          because: no request accepts it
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
          because: no request accepts it
        - rule: sensitive.name
          because: its name suggests a secret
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
      because: '`expires_at` in the response is named like an expiry time'
    - rule: ephemeral.session
      because: a POST returns a secret that expires or can be revoked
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
          because: no request accepts it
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
      because: a POST returns a secret that expires or can be revoked
skipped:
- subject: POST /credentials
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
- subject: POST /lamps/{lampId}/rotate-token
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
- subject: POST /tickets
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
