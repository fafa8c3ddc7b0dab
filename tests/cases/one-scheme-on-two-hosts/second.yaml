openapi: 3.1.0
info: {title: Town, version: "1.0"}
servers: [{url: "https://parks.example/v1"}]
security: [{oauth: [sit]}, {key: []}, {basic: []}]
paths:
  /bench:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}}
components:
  securitySchemes:
    oauth: {type: oauth2, flows: {clientCredentials: {tokenUrl: /token, scopes: {}}}}
    key: {type: apiKey, in: header, name: X-Key}
    basic: {type: http, scheme: basic}
