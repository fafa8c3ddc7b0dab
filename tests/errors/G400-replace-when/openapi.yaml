openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Bed"}}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Done.}}
components:
  schemas:
    Bed:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        size: {type: integer}
        cover: {type: string}
        soil: {type: string, enum: [sand, clay, peat]}
        pots:
          type: array
          items: {type: object, required: [name], properties: {name: {type: string}, litres: {type: integer}}}
        about:
          type: object
          properties:
            note: {type: string}
            labels: {type: object, additionalProperties: {type: string}}
