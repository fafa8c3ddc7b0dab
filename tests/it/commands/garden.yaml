openapi: 3.0.3
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /v1/beds:
    post:
      tags: [Beds]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"201": {description: Created., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /v1/beds/{bedId}:
    parameters: [{name: bedId, in: path, required: true, schema: {type: string}}]
    get:
      tags: [Beds]
      responses: {"200": {description: Found., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    patch:
      tags: [Beds]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"204": {description: Updated.}}
    delete:
      tags: [Beds]
      responses: {"204": {description: Deleted.}}
  /v1/beds/{bedId}/reset:
    parameters: [{name: bedId, in: path, required: true, schema: {type: string}}]
    post: {tags: [Beds], responses: {"204": {description: Reset.}}}
  /v1/trees:
    post:
      tags: [Trees]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tree"}}}}
      responses: {"201": {description: Created., content: {application/json: {schema: {$ref: "#/components/schemas/Tree"}}}}}
  /v1/trees/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      tags: [Trees]
      responses: {"200": {description: Found., content: {application/json: {schema: {$ref: "#/components/schemas/Tree"}}}}}
    put:
      tags: [Trees]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tree"}}}}
      responses: {"204": {description: Updated.}}
  /v1/weeds:
    delete: {tags: [Upkeep], summary: Pull all weeds, responses: {"204": {description: Deleted.}}}
components:
  schemas:
    Bed:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        gatePin: {type: string}
        password: {type: string, writeOnly: true, example: swordfish}
        status: {type: string, readOnly: true}
        soil:
          type: object
          properties:
            sandShare: {type: number}
    Tree:
      type: object
      required: [species]
      properties:
        id: {type: string, readOnly: true}
        species: {type: string}
