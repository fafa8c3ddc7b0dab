version: 7
provider:
  endpoint: https://garden.example
  server: {url: "https://{place}.garden.example"}
  auth:
    token: {ignore: true, env: GARDEN_TOKEN}
    user: {call: POST /wells, scopes: [dig]}
    key: {token: jwt}
