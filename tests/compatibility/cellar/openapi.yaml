openapi: 3.0.3
info: {title: Cellar, version: "1"}
security: [{oauth: []}]
paths:
  /casks:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/FullCask"}}}}
      responses: {"201": {$ref: "#/components/responses/Cask"}}
  /casks/{id}:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get:
      responses: {"200": {$ref: "#/components/responses/Cask"}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Cask"}}}}
      responses: {"200": {$ref: "#/components/responses/Cask"}}
    delete:
      responses: {"204": {description: Deleted}}
  /taps:
    parameters: [{$ref: "#/components/parameters/Vault"}]
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tap"}}}}
      responses: {"201": {$ref: "#/components/responses/Tap"}}
  /taps/{id}:
    parameters: [{$ref: "#/components/parameters/Id"}, {$ref: "#/components/parameters/Vault"}]
    get:
      responses: {"200": {$ref: "#/components/responses/Tap"}}
    patch:
      requestBody:
        content:
          application/json:
            schema: {type: object, maxProperties: 1, properties: {name: {type: string}, note: {type: string}}}
      responses: {"200": {$ref: "#/components/responses/Tap"}}
    delete:
      responses: {"204": {description: Deleted}}
  /taps/{id}/deactivate:
    parameters: [{$ref: "#/components/parameters/Id"}]
    post:
      responses: {"204": {description: Done}}
  /doors:
    post:
      requestBody: {content: {application/json: {schema: {allOf: [{$ref: "#/components/schemas/Door"}, {required: [name]}]}}}}
      responses: {"201": {$ref: "#/components/responses/Door"}}
  /doors/{id}:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get:
      responses: {"200": {$ref: "#/components/responses/Door"}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Door"}}}}
      responses: {"200": {$ref: "#/components/responses/Door"}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  securitySchemes:
    oauth: {type: oauth2, flows: {clientCredentials: {tokenUrl: /token, scopes: {}}}}
  parameters:
    Id: {name: id, in: path, required: true, schema: {type: string}}
    Vault: {name: vault, in: query, schema: {type: string}}
  responses:
    Cask: {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/FullCask"}}}}
    Tap: {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tap"}}}}
    Door: {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Door"}}}}
  schemas:
    Cask:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        role: {type: string}
        keepers: {type: array, items: {type: string}}
        climate: {type: object, additionalProperties: {type: string}}
        password: {type: string, writeOnly: true}
    FullCask:
      allOf: [{$ref: "#/components/schemas/Cask"}, {type: object, properties: {wood: {type: string}}}]
    Tap:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        note: {type: string}
    Door:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        password: {type: string, writeOnly: true}
        guests: {type: array, items: {type: string}}
