openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /beds:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Bed"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /labels:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Label"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Label"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Label"}}}}}
  /labels/{id}:
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Label"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Label"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /climates:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Climate"}}}}}}
  /climates/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Climate"}}}}}
  /soils:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Soil"}}}}}}
  /beds/count:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {total: {type: integer}}}}}}}
  /beds/{id}/visitors:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Visitor"}}}}}}
  /me:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Visitor"}}}}}
  /me/badges:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Badge"}}}}}}
  /events:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Event"}}}}}}
  /reports/dry/beds:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Bed"}}}}}}
  /forecasts:
    get:
      parameters: [{name: day, in: query, required: true, schema: {type: string}}]
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Forecast"}}}}}}
  /pests:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {pests: {type: array, items: {type: object, properties: {name: {type: string}}}}}}}}}}
  /tips/{topic}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {type: object, properties: {text: {type: string}}}}}}}}
  /weather:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {wind: {type: integer}}}}}}}
components:
  schemas:
    Bed:
      type: object
      required: [slug]
      properties:
        id: {type: integer, readOnly: true}
        slug: {type: string}
    Label:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Climate:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Visitor:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Badge:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Event:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Forecast:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Soil:
      type: object
      required: [code]
      properties:
        id: {type: integer, readOnly: true}
        code: {type: string}
