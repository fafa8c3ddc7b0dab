openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "http://127.0.0.1:1"}]
paths:
  /rules:
    post:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Rule'}}}}
      responses: {"201": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Rule'}}}}}
  /rules/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: integer}}]
    get:
      responses: {"200": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Rule'}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Rule'}}}}
      responses: {"200": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Rule'}}}}}
    delete:
      responses: {"204": {description: ok}}
components:
  schemas:
    Rule:
      type: object
      required: [cidr]
      properties:
        id: {type: integer, readOnly: true}
        cidr: {type: string, example: 10.0.0.0/24}
        allow: {type: boolean}
