openapi: 3.1.0
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /beds:
    post: &write
      requestBody: &bed {description: A bed, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": *bed}
  /beds/{id}:
    get:
      responses: {"200": *bed}
    patch: *write
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    Bed:
      properties:
        id: {type: string, readOnly: true}
        labels: {additionalProperties: {type: string}}
        notes: {type: object}
        rows: {items: {items: {properties: {plant: {type: string}, depth: {type: integer}}}}}
