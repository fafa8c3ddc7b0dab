openapi: 3.0.3
info: {title: Garden, version: "1"}
paths:
  /settings:
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}}
      responses: {"204": {description: Stored}}
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    Settings:
      type: object
      properties:
        motto: {type: string}
        note: {type: string}
        keepers: {type: array, items: {type: string}}
        hours: {type: integer, default: 8}
        gate: {type: object, properties: {sign: {type: string}}}
    Bed:
      type: object
      properties:
        id: {type: string, readOnly: true}
        motto: {type: string}
