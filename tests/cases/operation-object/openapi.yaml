openapi: 3.0.3
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /wells.create:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Well"}}}}
      responses:
        "201":
          description: Started.
          content:
            application/json:
              schema: {properties: {well: {$ref: "#/components/schemas/Well"}, action: {$ref: "#/components/schemas/Action"}}}
  /wells/{id}:
    get:
      responses: {"200": {description: Found., content: {application/json: {schema: {$ref: "#/components/schemas/Well"}}}}}
  /wells/{wellId}.delete:
    post:
      responses: {"200": {$ref: "#/components/responses/Action"}}
  /actions/{id}:
    get:
      responses: {"200": {$ref: "#/components/responses/Action"}}
components:
  responses:
    Action:
      description: The work.
      content: {application/json: {schema: {properties: {action: {$ref: "#/components/schemas/Action"}}}}}
  schemas:
    Well: {required: [name], properties: {id: {type: string, readOnly: true}, name: {type: string}}}
    Action: {properties: {id: {type: integer}, status: {type: string, enum: [running, success, error]}}}
