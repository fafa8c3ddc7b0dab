format_version: 4
gen_version: 0.1.8
mapping_version: 5
name: quay
registry: acme/quay
version: 0.1.0
title: Quay
endpoint:
  default: https://mock.quay.invalid
  environment: QUAY_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: QUAY_TOKEN
- scheme: basic
  username: username
  username_environment: QUAY_USERNAME
  password: password
  password_environment: QUAY_PASSWORD
signing:
- - token
data_sources:
  quay_tide:
    lookup: one
    arguments: {}
    attributes:
      level:
        wire: level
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
    read:
      method: GET
      path: /tide
      body: by_method
    reasons:
    - rule: data_source.get
      because: the path can only be read
    - rule: name.noun
      because: '`tide` is the last noun of its path'
skipped:
- subject: /tide
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: POST /sessions
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
