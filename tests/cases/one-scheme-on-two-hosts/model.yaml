# note[G106]: two documents define the security scheme `basic` differently
#   --> second.yaml:13:5
#    |
# 13 |     basic: {type: http, scheme: basic}
#    |     ^^^^^ this one is renamed to `basic_2`
#    |
#    = help: refer to it in the mapping as `scheme: basic_2`
# note[G106]: two documents define the security scheme `key` differently
#   --> second.yaml:12:5
#    |
# 12 |     key: {type: apiKey, in: header, name: X-Key}
#    |     ^^^ this one is renamed to `key_2`
#    |
#    = help: refer to it in the mapping as `scheme: key_2`
# note[G106]: two documents define the security scheme `oauth` differently
#   --> second.yaml:11:5
#    |
# 11 |     oauth: {type: oauth2, flows: {clientCredentials: {tokenUrl: /token, scopes: {}}}}
#    |     ^^^^^ this one is renamed to `oauth_2`
#    |
#    = help: refer to it in the mapping as `scheme: oauth_2`
name: town
registry: acme/town
version: 0.1.0
title: Town
endpoint:
  default: https://lamps.example/v1
  environment: TOWN_ENDPOINT
servers:
  parks_endpoint:
    default: https://parks.example/v1
    environment: TOWN_PARKS_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: TOWN_TOKEN
- scheme: bearer
  attribute: parks_token
  environment: TOWN_PARKS_TOKEN
- scheme: api_key
  attribute: key
  environment: TOWN_KEY
  location: header
  name: X-Key
- scheme: api_key
  attribute: key_2
  environment: TOWN_KEY_2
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
- scheme: granted
  flow: client_credentials
  first:
    attribute: parks_client_id
    environment: TOWN_PARKS_CLIENT_ID
  second:
    attribute: parks_client_secret
    environment: TOWN_PARKS_CLIENT_SECRET
  address:
    attribute: parks_token_url
    environment: TOWN_PARKS_TOKEN_URL
  default_address: https://parks.example/token
  scopes:
  - sit
- scheme: basic
  username: username
  username_environment: TOWN_USERNAME
  password: password
  password_environment: TOWN_PASSWORD
- scheme: basic
  username: parks_username
  username_environment: TOWN_PARKS_USERNAME
  password: parks_password
  password_environment: TOWN_PARKS_PASSWORD
signing:
- - token
- - key
- - client_id
- - username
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
    parks_client_id:
      oidc:
        token:
          attribute: parks_oidc_token
          environment: TOWN_PARKS_OIDC_TOKEN
        file:
          attribute: parks_oidc_token_file
          environment: TOWN_PARKS_OIDC_TOKEN_FILE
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
      signing:
      - - parks_token
      - - key_2
      - - parks_client_id
      - - parks_username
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
