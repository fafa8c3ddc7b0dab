openapi: 3.1.0
info: {title: Garden, version: "1.0"}
paths:
  /plants:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Plant"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}
      responses: {"201": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}}
  /plants/{plantId}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}}
    delete:
      responses: {"204": {description: Done.}}
components:
  schemas:
    Plant:
      type: object
      required: [name]
      properties: {id: {type: string, readOnly: true}, name: {type: string}}
      oneOf: [{$ref: "#/components/schemas/Tree"}, {$ref: "#/components/schemas/Herb"}]
      discriminator: {propertyName: kind, mapping: {tree: "#/components/schemas/Tree", herb: "#/components/schemas/Herb"}}
    Tree: {type: object, required: [kind, height], properties: {kind: {type: string}, height: {type: integer}}}
    Herb: {type: object, required: [kind], properties: {kind: {type: string}, taste: {type: string}}}
