name: town
registry: acme/town
version: 0.1.0
title: Town
endpoint:
  default: https://lamps.example/v1
  environment: TOWN_ENDPOINT
servers:
  parks_endpoint:
    default: https://parks.example
    environment: TOWN_PARKS_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: TOWN_TOKEN
- scheme: api_key
  attribute: api_key
  environment: TOWN_API_KEY
  location: header
  name: X-Key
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
  default_address: /token
  scopes:
  - light
- scheme: basic
  username: username
  username_environment: TOWN_USERNAME
  password: password
  password_environment: TOWN_PASSWORD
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
  town_bench:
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
      path: /bench
      body: by_method
      server: parks_endpoint
      anonymous: true
    reasons:
    - rule: data_source.get
      because: the path can only be read
    - rule: name.noun
      because: '`bench` is the last noun of its path'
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
skipped:
- subject: /bench
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: /lamp
  reason: 'only a data source: no operation creates it'
  deliberate: true
