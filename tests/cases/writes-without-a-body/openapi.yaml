openapi: 3.0.3
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /assets:
    post:
      parameters: [{name: size, in: query, schema: {type: integer}}]
      responses: {"201": {description: The asset., content: {application/json: {schema: {$ref: "#/components/schemas/Asset"}}}}}
  /assets/{id}:
    get:
      responses: {"200": {description: The asset., content: {application/json: {schema: {$ref: "#/components/schemas/Asset"}}}}}
    put: {operationId: updateAsset, responses: {"204": {description: Updated.}}}
    delete: {responses: {"204": {description: Deleted.}}}
  /labels:
    get:
      responses: {"200": {description: All., content: {application/json: {schema: {type: array, items: {properties: {key: {type: string}}}}}}}}
  /labels/{key}:
    delete: {responses: {"204": {description: Deleted.}}}
components:
  schemas:
    Asset: {properties: {id: {type: string}, size: {type: integer}}}
