openapi: 3.0.3
info: {title: Dairy, version: "1"}
paths:
  /vats:
    post:
      requestBody: {$ref: "#/components/requestBodies/Vat"}
      responses: {"201": {$ref: "#/components/responses/Vat"}}
  /vats/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {$ref: "#/components/responses/Vat"}}
    put:
      requestBody: {$ref: "#/components/requestBodies/Vat"}
      responses: {"200": {$ref: "#/components/responses/Vat"}}
    patch:
      requestBody: {$ref: "#/components/requestBodies/Vat"}
      responses: {"200": {$ref: "#/components/responses/Vat"}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  requestBodies:
    Vat: {content: {application/json: {schema: {$ref: "#/components/schemas/Vat"}}}}
  responses:
    Vat: {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Vat"}}}}
  schemas:
    Vat:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        role: {type: string}
        recipe: {type: string}
        keepers: {type: array, items: {type: string}}
        valves: {type: array, items: {type: object, required: [port], properties: {port: {type: integer}}}}
        pin: {type: string, writeOnly: true}
        colour: {type: string}
