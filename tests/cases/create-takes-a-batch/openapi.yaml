openapi: 3.1.0
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Created"}}}}}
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
      required: [items]
      properties: {items: {type: array, items: {$ref: "#/components/schemas/Bed"}}}
    Bed:
      type: object
      required: [name]
      properties: {id: {type: string, readOnly: true}, name: {type: string}}
    Update:
      type: object
      properties: {name: {type: string}}
    Created:
      type: object
      required: [items]
      properties: {items: {type: array, items: {$ref: "#/components/schemas/Bed"}}}
