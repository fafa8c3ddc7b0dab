openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /widgets:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewWidget"}}}}
      responses:
        "201": {description: Made, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
  /widgets/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      responses:
        "200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewWidget"}}}}
      responses:
        "200": {description: Changed, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
    delete:
      responses:
        "204": {description: Deleted}
components:
  schemas:
    NewWidget:
      type: object
      properties:
        name: {type: string}
    Widget:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        owner: {type: string, readOnly: true}
