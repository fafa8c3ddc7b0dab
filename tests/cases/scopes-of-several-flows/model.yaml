name: town
registry: acme/town
version: 0.1.0
title: Town
endpoint:
  default: ''
  environment: TOWN_ENDPOINT
authentication:
- scheme: granted
  flow: password
  first:
    attribute: username
    environment: TOWN_USERNAME
  second:
    attribute: password
    environment: TOWN_PASSWORD
  client:
    id:
      attribute: client_id
      environment: TOWN_CLIENT_ID
    secret:
      attribute: client_secret
      environment: TOWN_CLIENT_SECRET
  address:
    attribute: token_url
    environment: TOWN_TOKEN_URL
  default_address: /users/token
  scopes:
  - profile
  - read
  client_in_body: true
- scheme: granted
  flow: refresh_token
  first:
    attribute: refresh_token
    environment: TOWN_REFRESH_TOKEN
  client:
    id:
      attribute: client_id
      environment: TOWN_CLIENT_ID
    secret:
      attribute: client_secret
      environment: TOWN_CLIENT_SECRET
  address:
    attribute: token_url
    environment: TOWN_TOKEN_URL
  default_address: /refresh
- scheme: granted
  flow: client_credentials
  first:
    attribute: client_id
    environment: TOWN_CLIENT_ID
  second:
    attribute: client_secret
    environment: TOWN_CLIENT_SECRET
  address:
    attribute: token_url
    environment: TOWN_TOKEN_URL
  default_address: /clients/token
  scopes:
  - read
  client_in_body: true
- scheme: granted
  flow: client_credentials
  first:
    attribute: plain_client_id
    environment: TOWN_PLAIN_CLIENT_ID
  second:
    attribute: plain_client_secret
    environment: TOWN_PLAIN_CLIENT_SECRET
  address:
    attribute: token_url
    environment: TOWN_TOKEN_URL
  default_address: /clients/token
extensions:
  schemes:
    client_id:
      oidc:
        token:
          attribute: oidc_token
          environment: TOWN_OIDC_TOKEN
        file:
          attribute: oidc_token_file
          environment: TOWN_OIDC_TOKEN_FILE
        flow: client_assertion
data_sources:
  town_lamp:
    lookup: one
    arguments: {}
    attributes:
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
      path: /lamp
      body: by_method
    reasons:
    - rule: data_source.get
      because: the path can only be read
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
  town_profile:
    lookup: one
    arguments: {}
    attributes:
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
      path: /profile
      body: by_method
    reasons:
    - rule: data_source.get
      because: the path can only be read
    - rule: name.noun
      because: '`profile` is the last noun of its path'
skipped:
- subject: /lamp
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /profile
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: GET /audit
  reason: the mapping ignores it
  deliberate: true
