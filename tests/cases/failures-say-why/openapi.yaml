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
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        status: {type: string, readOnly: true, enum: [creating, ready, failed]}
        statusMessage: {type: string, readOnly: true}
