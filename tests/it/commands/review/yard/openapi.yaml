openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "http://127.0.0.1:8001"}]
security: [{key: []}]
paths:
  /trays:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Tray"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tray"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tray"}}}}}
  /trays/{trayId}:
    parameters: [{name: trayId, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tray"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tray"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tray"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /hoses:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Hose"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Hose"}}}}}
  /hoses/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Hose"}}}}}
    delete: {responses: {"204": {description: Removed}}}
  /door:
    get:
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {type: object, properties: {street: {type: string}, combination: {type: string}}}}}
  /bell:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {times: {type: integer}}}}}}
      responses: {"204": {description: Rung}}
  /passes:
    post:
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {type: object, properties: {token: {type: string}, holder: {type: string}}}}}
components:
  securitySchemes:
    key: {type: apiKey, in: header, name: X-Key}
  schemas:
    Hose:
      type: object
      properties:
        id: {type: string, readOnly: true}
        length: {type: integer}
    Corner:
      type: object
      properties:
        shape: {type: string, description: As seen from above.}
    Tray:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        note: {type: string}
        minutes: {type: integer}
        lit: {type: boolean}
        left: {$ref: "#/components/schemas/Corner"}
        right: {$ref: "#/components/schemas/Corner"}
        maker: {type: object, readOnly: true, properties: {town: {type: string}}}
        phase: {type: string, readOnly: true, enum: [wet, dry, ready]}
        crop: {type: string, enum: [artichoke_of_spring, beetroot_of_spring, cauliflower_of_spring, dandelion_of_spring, endive_of_spring, fennel_of_spring, garlic_of_spring, horseradish_of_spring, kohlrabi_of_spring, lettuce_of_spring, marjoram_of_spring]}
