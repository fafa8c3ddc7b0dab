openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "http://127.0.0.1:1"}]
paths:
  /settings:
    get:
      responses: {"200": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
      responses: {"200": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}}
components:
  schemas:
    Settings:
      type: object
      properties:
        title: {type: string}
        signup: {type: boolean}
