openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Page"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /pots:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Page"}}}}}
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
    Page:
      type: object
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Bed"}}
        next: {type: string, format: uri}
