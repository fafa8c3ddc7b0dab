version: 6
provider:
  name: quay
  endpoint: https://quay.invalid
  arguments: {secret: {}}
  auth:
    login: {call: POST /sessions, body: {key: "{secret}"}, token: token}
    basic: {scheme: basic, ignore: true}
