openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /irrigation:
    get:
      responses: {"200": {$ref: "#/components/responses/Plans"}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Plan"}}}}
      responses: {"200": {$ref: "#/components/responses/Plans"}}
components:
  responses:
    Plans:
      description: Done.
      content:
        application/json:
          schema:
            type: object
            properties:
              count: {type: integer}
              items: {type: array, items: {$ref: "#/components/schemas/Plan"}}
  schemas:
    Plan:
      type: object
      required: [litres]
      properties:
        litres: {type: integer}
        hour: {type: integer}
