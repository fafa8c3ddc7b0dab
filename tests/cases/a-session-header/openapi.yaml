openapi: 3.0.3
info: {title: Yard, version: "1"}
paths:
  /kilns:
    post:
      parameters: [{name: X-Session-Token, in: header, required: true, schema: {type: string}}]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
  /kilns/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      parameters: [{name: X-Session-Token, in: header, required: true, schema: {type: string}}]
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
    put:
      parameters: [{name: X-Session-Token, in: header, required: true, schema: {type: string}}]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
    delete:
      parameters: [{name: X-Session-Token, in: header, required: true, schema: {type: string}}]
      responses: {"204": {description: Done}}
components:
  schemas:
    New:
      type: object
      required: [name]
      properties:
        name: {type: string}
    Kiln:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
