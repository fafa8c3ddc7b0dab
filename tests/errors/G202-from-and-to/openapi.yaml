openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewBed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Bed"}}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewBed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Done.}}
components:
  schemas:
    NewBed:
      type: object
      required: [owner]
      properties:
        owner: {type: string}
        stock: {type: object, properties: {units: {type: integer}, sort: {type: string}}}
        size: {type: object, properties: {width: {type: integer}, length: {type: integer}}}
        login: {type: object, properties: {password: {type: string}}}
    Bed:
      type: object
      properties:
        id: {type: string, readOnly: true}
        owner: {type: object, properties: {id: {type: string}, name: {type: string}}}
        stock: {type: object, properties: {availableUnits: {type: integer}, sort: {type: string}}}
        size: {type: object, properties: {width: {type: integer}, length: {type: integer}}}
