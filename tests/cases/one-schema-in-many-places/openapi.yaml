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
        east: {$ref: "#/components/schemas/Fence"}
        north: {$ref: "#/components/schemas/Fence"}
        south: {$ref: "#/components/schemas/Fence", required: [height]}
        west: {$ref: "#/components/schemas/Fence", readOnly: true}
        gate: {$ref: "#/components/schemas/Gate"}
        path: {$ref: "#/components/schemas/Path"}
    Fence: {type: object, properties: {height: {type: integer}, pin: {type: string}}}
    Gate: {type: object, properties: {path: {$ref: "#/components/schemas/Path"}}}
    Path: {type: object, properties: {gate: {$ref: "#/components/schemas/Gate"}}}
