openapi: 3.1.0
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Update"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    New:
      type: object
      required: [name]
      properties: {name: {type: string}}
    Update:
      type: object
      required: [name, rows]
      properties:
        name: {type: string}
        rows:
          type: array
          minItems: 1
          items:
            type: object
            required: [crop, length]
            properties: {crop: {type: string}, length: {type: integer}, note: {type: string}}
    Bed:
      allOf:
        - {$ref: "#/components/schemas/Update"}
        - {type: object, properties: {id: {type: string, readOnly: true}}}
