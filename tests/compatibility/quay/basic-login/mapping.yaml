version: 6
provider:
  name: quay
  endpoint: https://quay.invalid
  auth:
    login: {call: POST /sessions, token: token}
