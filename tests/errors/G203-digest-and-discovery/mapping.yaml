provider:
  name: lamp
  hooks: [before_create]
  auth:
    account: {digest: true, flow: password}
    client: {discovery_url: https://login.example, token_url: /token}
