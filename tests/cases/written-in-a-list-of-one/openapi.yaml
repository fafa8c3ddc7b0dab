openapi: 3.0.3
info: {title: Garden, version: "1"}
paths:
  /beds/{bed}:
    parameters: [{name: bed, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        "200":
          description: The bed.
          content: &bed {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}
    patch:
      requestBody: {content: *bed}
      responses: {"204": {description: The rows that were named are changed.}}
components:
  schemas:
    Bed:
      properties:
        rows:
          type: array
          items:
            required: [crop, side]
            properties: {crop: {type: string}, side: {type: string}, plants: {type: integer}}
