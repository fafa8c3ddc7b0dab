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
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    New:
      oneOf:
        - required: [type, name, soil]
          properties: {type: {const: raised}, name: {type: string}, soil: {type: string}, height: {type: string}}
        - required: [type, name]
          properties: {type: {const: sunken}, name: {type: string}, soil: {type: string}, depth: {type: string}}
    Bed:
      allOf:
        - {$ref: "#/components/schemas/New"}
        - {type: object, properties: {id: {type: string, readOnly: true}}}
