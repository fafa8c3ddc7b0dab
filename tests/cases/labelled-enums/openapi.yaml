openapi: 3.0.3
info: {title: Garden, version: "1"}
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/BedInput"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/BedInput"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    BedInput:
      type: object
      required: [name]
      properties:
        name: {type: string}
        status: {type: string, enum: [planned, active]}
        kind: {type: string, enum: [raised, flat]}
        slope: {type: string, enum: [north, south, ""]}
        state: {type: string, enum: [dry, wet]}
    Bed:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        status: {$ref: "#/components/schemas/Choice"}
        kind: {type: object, default: {value: flat, label: Flat}, properties: {value: {type: string}, label: {type: string}}}
        slope: {$ref: "#/components/schemas/Choice"}
        state: {type: string}
    Choice:
      type: object
      properties:
        value: {type: string}
        label: {type: string}
