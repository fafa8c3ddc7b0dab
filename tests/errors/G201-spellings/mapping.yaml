version: 7
provider:
  registry: ../garden
  endpoint: ftp://garden.example
  headers: {"X Team": garden, X-Client: "{name}", Host: garden.example}
  auth: {token: {env: GARDEN-TOKEN}}
