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
        soil: {type: string, oneOf: [{const: clay, title: Heavy}, {const: sand, title: Light}]}
        depth: {type: integer, anyOf: [{const: 1}, {enum: [2, 3]}]}
        crop: {type: string, anyOf: [{const: leek}, {minLength: 1}]}
        cover:
          required: [width]
          oneOf: [{$ref: "#/components/schemas/Net"}, {$ref: "#/components/schemas/Foil"}]
        spare:
          allOf:
          - oneOf: [{$ref: "#/components/schemas/Net"}, {$ref: "#/components/schemas/Foil"}]
          - {type: object, required: [width]}
        rows:
          type: array
          examples: [[{plant: kale}]]
          items: {type: object, properties: {plant: {type: string}}}
    Net: {type: object, properties: {width: {type: integer}, mesh: {type: integer}}}
    Foil: {type: object, properties: {width: {type: integer}, colour: {type: string}}}
