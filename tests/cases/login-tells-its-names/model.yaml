name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: GARDEN_TOKEN
- scheme: granted
  flow: login
  first:
    attribute: username
    environment: GARDEN_USERNAME
  second:
    attribute: password
    environment: GARDEN_PASSWORD
  default_address: /login
- scheme: granted
  flow: login
  first:
    attribute: visitor_username
    environment: GARDEN_VISITOR_USERNAME
  second:
    attribute: visitor_password
    environment: GARDEN_VISITOR_PASSWORD
  default_address: /sessions
extensions:
  schemes:
    username:
      login:
        steps:
        - method: POST
          path: /login
          body: '{"email":"{username}","password":"{password}"}'
          outputs:
            token:
              from: /jwt
        sends:
          header:Authorization: Bearer {token}
    visitor_username:
      login:
        steps:
        - method: POST
          path: /sessions
          body: '{"password":"{password}","username":"{username}"}'
          outputs:
            token:
              from: header:X-Subject-Token
        sends:
          header:Authorization: Bearer {token}
  example_scheme: username
data_sources:
  garden_beds:
    lookup:
      many: beds
    arguments: {}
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
        - rule: plan.never_updated
          because: the object is never updated
    read:
      method: GET
      path: /beds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
skipped:
- subject: /beds
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: POST /login
  reason: it is used for authentication
  deliberate: true
- subject: POST /sessions
  reason: it is used for authentication
  deliberate: true
