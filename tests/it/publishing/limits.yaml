openapi: 3.1.0
info: {title: Depot, version: "1"}
paths:
  /crates:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Crate"}}}}
      responses: &crate {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Crate"}}}}}
  /crates/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *crate}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Crate"}}}}
      responses: *crate
    delete: {responses: {"204": {description: Done}}}
components:
  schemas:
    Crate:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true, maxLength: 36}
        name: {type: string, description: The name, minLength: 3, maxLength: 63, pattern: "^[a-z]+$"}
        label: {type: string, minLength: 1}
        country: {type: string, minLength: 2, maxLength: 2}
        weight: {type: number, exclusiveMinimum: 0, maximum: 12.5}
        slots: {type: integer, minimum: 2, multipleOf: 2}
        wood: {type: string, enum: [oak, pine], maxLength: 4}
        stamps: {type: array, minItems: 1, maxItems: 5, items: {type: string, maxLength: 8}}
        notes: {type: object, maxProperties: 1, propertyNames: {maxLength: 4}, additionalProperties: {type: string, maxLength: 9}}
        mark: {type: string, pattern: "^[^`<b>\t]*$"}
