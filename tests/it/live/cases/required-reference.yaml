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
  /shelves:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shelf"}}}}
      responses:
        "201": {description: Made, content: {application/json: {schema: {$ref: "#/components/schemas/Shelf"}}}}
  /shelves/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer}}
    get:
      responses:
        "200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Shelf"}}}}
    delete:
      responses:
        "204": {description: Deleted}
components:
  schemas:
    NewWidget:
      type: object
      properties:
        name: {type: string}
        shelf: {type: integer, description: Shelf ID}
    Widget:
      type: object
      required: [id, shelf]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        shelf: {type: integer}
    Shelf: {type: object, required: [name], properties: {id: {type: integer, readOnly: true}, name: {type: string}}}
