openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /boards/{board}:
    parameters: [{name: board, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        "200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Board"}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Board"}}}}
      responses:
        "204": {description: Replaced}
components:
  schemas:
    Board:
      type: object
      properties:
        password: {type: string, writeOnly: true}
        cards:
          type: array
          items: {type: object, required: [name], properties: {name: {type: string}, text: {type: string}}}
