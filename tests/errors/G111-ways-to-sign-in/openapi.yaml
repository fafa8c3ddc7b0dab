openapi: 3.1.0
info: {title: Lamp Shop, version: "1.0"}
security: [{ticket: []}, {nameless: []}, {bare: []}, {odd: []}, {lost: []}]
paths:
  /lamps:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}}
      responses: {"201": {description: Made., content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}}}
  /lamps/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {security: [{namless: []}], responses: {"200": {description: One., content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}}
      responses: {"204": {description: Changed.}}
    delete: {responses: {"204": {description: Gone.}}}
components:
  schemas:
    Lamp:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
  securitySchemes:
    ticket: {type: http, scheme: Negotiate}
    nameless: {type: http}
    bare: {}
    odd: {type: telepathy}
    five: 5
