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
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Update"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    New:
      type: object
      required: [type]
      oneOf:
        - {properties: {type: {const: raised}, height: {type: string}}}
        - {properties: {type: {const: sunken}, depth: {type: string}}}
      properties: {name: {type: string}}
    Bed:
      type: object
      required: [type]
      oneOf:
        - {properties: {type: {const: raised}, height: {type: string}}}
        - {properties: {type: {const: sunken}, depth: {type: string}}}
      properties: {id: {type: string}, name: {type: string}}
    Update:
      type: object
      required: [type]
      oneOf:
        - {properties: {type: {const: raised}, height: {type: string}}}
        - {properties: {type: {const: sunken}, depth: {type: string}}}
      properties: {name: {type: string}}
