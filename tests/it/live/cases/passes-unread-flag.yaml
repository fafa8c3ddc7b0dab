openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /widgets:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewWidget"}}}}
      responses:
        "201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
  /widgets/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        "200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/WidgetChange"}}}}
      responses:
        "200": {description: Changed, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
    delete:
      responses:
        "204": {description: Deleted}
components:
  schemas:
    NewWidget:
      type: object
      required: [name]
      properties:
        name: {type: string}
    WidgetChange:
      type: object
      properties:
        name: {type: string}
        active: {type: boolean, nullable: true}
    Widget:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        core:
          type: object
          properties:
            created: {type: string}
            active: {type: boolean, default: true}
