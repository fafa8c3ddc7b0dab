openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "http://127.0.0.1:1"}]
paths:
  /machines:
    get:
      responses: {"200": {description: ok, content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Machine'}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Machine'}}}}
      responses: {"201": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Machine'}}}}}
  /machines/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: integer}}]
    get:
      responses: {"200": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Machine'}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Machine'}}}}
      responses: {"200": {description: ok, content: {application/json: {schema: {$ref: '#/components/schemas/Machine'}}}}}
    delete:
      responses: {"204": {description: ok}}
components:
  schemas:
    Machine:
      type: object
      required: [name, disk]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
        disk: {type: string, example: data, description: The name of an existing disk. It is deleted with the machine.}
