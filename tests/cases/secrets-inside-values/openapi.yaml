openapi: 3.1.0
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /beds:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"201": {description: Made., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Found., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    patch:
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Changed., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Gone.}}
components:
  schemas:
    Bed:
      type: object
      additionalProperties: {type: string, format: password}
      properties:
        id: {type: string, readOnly: true}
        codes: {type: array, items: {type: string, format: password}}
        words: {type: object, additionalProperties: {type: string, format: password}}
        names: {type: array, items: {type: string}}
        lock: {anyOf: [{type: string, format: password}, {type: integer}]}
        password: {oneOf: [{type: string}, {type: object, properties: {vault: {type: string}}}]}
        gate: {$ref: "#/components/schemas/Gate"}
        keeper: {readOnly: true, anyOf: [{type: string}, {$ref: "#/components/schemas/Gate"}]}
    Gate:
      type: object
      properties:
        apiKey: {type: string}
        next: {$ref: "#/components/schemas/Gate"}
