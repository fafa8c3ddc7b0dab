# Drafts that do not pass on the mock.
openapi: 3.0.3
info: {title: Garden, version: "1"}
components:
  schemas:
    Text: &text {type: string}
    New: &new {type: object, required: [name], properties: {name: *text, note: *text}}
    Object: &object {type: object, properties: {id: *text, name: *text, note: *text}}
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {name: *text, note: *text}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {plotId: *text}}}}}}
  /beds/{plotId}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /pots:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name, code], properties: {name: *text, note: *text, code: {type: string, pattern: '/^[a-z]+$/'}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, code: {type: string, pattern: '/^[a-z]+$/'}}}}}}}
  /pots/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, code: {type: string, pattern: '/^[a-z]+$/'}}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /tubs:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [row], minProperties: 3, properties: {name: *text, row: {type: integer}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /tubs/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /hoses:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, note: *text, parts: {type: array, items: *text}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [parts], properties: {id: *text, name: *text, note: *text, parts: {type: array, minItems: 1, items: *text}}}}}}}
  /hoses/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [parts], properties: {id: *text, name: *text, note: *text, parts: {type: array, minItems: 1, items: *text}}}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {type: object, properties: {name: *text, note: *text, parts: {type: array, items: *text}}}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
