openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /silos:
    post:
      requestBody: &body {content: {application/json: {schema: {$ref: "#/components/schemas/Silo"}}}}
      responses: &envelope
        "200":
          description: Done
          content:
            application/json:
              schema: {type: object, properties: {id: {type: number}, result: {$ref: "#/components/schemas/Silo"}}}
  /silos/{pk}:
    parameters: [{name: pk, in: path, required: true, schema: {type: integer}}]
    get: {responses: {"200": {description: The silo, content: {application/json: {schema: {type: object}}}}}}
    put: {requestBody: *body, responses: *envelope}
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    Silo:
      type: object
      required: [name]
      properties:
        name: {type: string}
        note: {type: string, nullable: true}
        uuid: {type: string}
