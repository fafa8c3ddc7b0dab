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
      required: [parent]
      properties:
        id: {type: string, readOnly: true}
        parent: {anyOf: [{type: string}, {type: "null"}]}
        soil: {oneOf: [{$ref: "#/components/schemas/Soil"}, {$ref: "#/components/schemas/Nothing"}]}
        width: {minimum: 0, anyOf: [{type: integer}, {type: string}]}
        crops: {maxLength: 9, oneOf: [{type: string}, {type: array, items: {type: string}}]}
        edge: {discriminator: {propertyName: kind}, oneOf: [{$ref: "#/components/schemas/Hard"}, {$ref: "#/components/schemas/Hedge"}]}
        tool: {$ref: "#/components/schemas/Tool"}
        net: {type: string, format: ipv4, pattern: "^[0-9.]+/[0-9]+$"}
    Soil: {type: string, enum: [clay, sand]}
    Nothing: {enum: [null]}
    Hard: {properties: {kind: {enum: [brick, stone]}, rows: {type: integer}}}
    Hedge: {properties: {kind: {const: box}, age: {type: integer}}}
    Tool:
      properties: {kind: {type: string}}
      discriminator: {propertyName: kind}
      oneOf: [{$ref: "#/components/schemas/Rake"}, {$ref: "#/components/schemas/Hose"}]
    Rake: {allOf: [{$ref: "#/components/schemas/Tool"}, {properties: {teeth: {type: integer}}}]}
    Hose: {allOf: [{$ref: "#/components/schemas/Tool"}, {properties: {metres: {type: integer}}}]}
