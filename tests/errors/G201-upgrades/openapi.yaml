openapi: 3.1.0
info: {title: Bar, version: "1"}
paths:
  /drinks:
    post:
      requestBody: {content: &drink {application/json: {schema: {$ref: "#/components/schemas/Drink"}}}}
      responses: {"201": {description: Created, content: *drink}}
  /drinks/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Found, content: *drink}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    Drink:
      type: object
      required: [size]
      properties:
        id: {type: string, readOnly: true}
        size: {type: string}
