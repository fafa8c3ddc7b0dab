openapi: 3.0.3
info: {title: Orchard, version: "1"}
paths:
  /trees:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Tree"}}}}}}
    post:
      requestBody: {$ref: "#/components/requestBodies/Tree"}
      responses: {"201": {$ref: "#/components/responses/Tree"}}
  /trees/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {$ref: "#/components/responses/Tree"}}
    put:
      requestBody: {$ref: "#/components/requestBodies/Tree"}
      responses: {"200": {$ref: "#/components/responses/Tree"}}
    delete:
      responses: {"204": {description: Deleted}}
  /CreateLadder:
    post:
      requestBody: {$ref: "#/components/requestBodies/Ladder"}
      responses: {"200": {$ref: "#/components/responses/Ladder"}}
  /GetLadder:
    get:
      parameters: [{name: id, in: query, required: true, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Ladder"}}
  /UpdateLadder:
    post:
      parameters: [{name: id, in: query, required: true, schema: {type: string}}]
      requestBody: {$ref: "#/components/requestBodies/Ladder"}
      responses: {"200": {$ref: "#/components/responses/Ladder"}}
  /DeleteLadder:
    post:
      parameters: [{name: id, in: query, required: true, schema: {type: string}}]
      responses: {"204": {description: Deleted}}
components:
  requestBodies:
    Tree: {content: {application/json: {schema: {$ref: "#/components/schemas/Tree"}}}}
    Ladder: {content: {application/json: {schema: {$ref: "#/components/schemas/Ladder"}}}}
  responses:
    Tree: {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tree"}}}}
    Ladder: {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Ladder"}}}}
  schemas:
    Tree:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        height: {type: integer}
        note: {type: string}
        soil: {type: string}
        password: {type: string}
    Ladder:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        rungs: {type: integer}
