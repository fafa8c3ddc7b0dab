openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Reply"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Reply"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Reply"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /pots:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /pots/{id}:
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
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        data: {type: string, nullable: true}
        tags: {type: array, items: {type: string}}
        steps: {type: array, items: {type: string}}
        sorts: {type: array, uniqueItems: true, items: {type: string}}
    Reply:
      type: object
      properties:
        kind: {type: string}
        payload: {$ref: "#/components/schemas/Bed"}
