openapi: 3.1.0
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /beds/{name}:
    parameters: [{name: name, in: path, required: true, schema: {type: string}}]
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{soil}/{name}:
    parameters: [{name: soil, in: path, required: true, schema: {type: string}}, {name: name, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Update"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    New:
      type: object
      properties: {label: {type: string}}
    Bed:
      type: object
      properties: {name: {type: string}, label: {type: string}}
    Update:
      type: object
      properties: {label: {type: string}}
