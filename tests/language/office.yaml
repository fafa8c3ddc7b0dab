openapi: 3.1.0
info: {title: Harbour, version: "1"}
paths:
  /clerks:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Clerk"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Clerk"}}}}}
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Clerk"}}}}}}
  /clerks/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Clerk"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Clerk"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Clerk"}}}}}
    delete:
      responses: {"204": {description: OK}}
components:
  schemas:
    Clerk: {type: object, properties: {id: {type: string, readOnly: true}, name: {type: string}}}
