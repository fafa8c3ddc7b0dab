openapi: 3.1.0
info: {title: Town, version: "1.0"}
security: [{oauth: [read]}]
paths:
  /lamp:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}}
  /profile:
    get:
      security: [{oauth: [profile]}, {oauth: [admin]}]
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}}
  /audit:
    get:
      security: [{oauth: [audit]}]
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}}
components:
  securitySchemes:
    oauth:
      type: oauth2
      flows:
        password: {tokenUrl: /users/token, scopes: {read: Read., profile: Who it is.}}
        clientCredentials: {tokenUrl: /clients/token, scopes: {read: Read.}}
        authorizationCode: {authorizationUrl: /ask, tokenUrl: /codes/token, refreshUrl: /refresh, scopes: {}}
