openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /widgets:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
  /widgets/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
    delete:
      responses:
        "200": {description: OK}
components:
  schemas:
    Widget: {type: object, required: [name], properties: {id: {type: string, readOnly: true}, name: {type: string}}}
