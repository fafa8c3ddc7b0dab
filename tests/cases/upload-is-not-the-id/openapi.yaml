openapi: 3.1.0
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /beds:
    post:
      requestBody: {content: {multipart/form-data: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{bed}:
    parameters: [{name: bed, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    New:
      type: object
      required: [bed]
      properties: {name: {type: string}, bed: {type: string, format: binary}}
    Bed:
      type: object
      properties: {id: {type: string}, name: {type: string}}
