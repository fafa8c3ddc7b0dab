openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "https://api.acme.example/v1"}]
security: [{token: []}]
paths:
  /crates:
    post:
      requestBody: &body {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Crate"}}}}
      responses: &one {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Crate"}}}}}
  /crates/{id}:
    parameters: &id [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *one}
    patch: {requestBody: *body, responses: *one}
    put: {requestBody: *body, responses: *one}
    delete: {responses: &none {"204": {description: Done}}}
  /orders:
    post: {requestBody: *body, responses: *one}
  /orders/{id}:
    parameters: *id
    get: {responses: *one}
    delete: {responses: *none}
  /colours:
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Crate"}}}}}}
  /tickets:
    post:
      summary: Buy tickets
      requestBody: &mail {content: {application/json: {schema: {type: object, properties: {email: {type: string}}}}}}
      responses: &created {"201": {description: Created, content: {application/json: {schema: {type: object, properties: {code: {type: string}}}}}}}
  /visitors:
    post: {summary: Create a visitor, requestBody: *mail, responses: *created}
  /bell/ring:
    post: {responses: *none}
  /cache:
    delete: {responses: *none}
  /batch:
    post:
      requestBody: {content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Crate"}}}}}
      responses: *none
  /legacy:
    post:
      requestBody: {content: {application/xml: {schema: {$ref: "#/components/schemas/Crate"}}}}
      responses: *none
  /logo:
    get:
      responses: {"200": {description: Done, content: {image/png: {schema: {type: string, format: binary}}}}}
  /logout:
    get:
      responses: {"200": {description: Done}}
  /motto:
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {type: string}}}}}
  /statistics:
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {type: object, properties: {total: {type: integer}}}}}}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  schemas:
    Crate:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
