openapi: 3.0.3
info: {title: Acme, version: "1"}
x-parts:
  - &body {content: {application/json: {schema: &thing {type: object, properties: {id: {type: string, readOnly: true}, memo: {type: string}}}}}}
  - &one {"200": {description: One, content: {application/json: {schema: *thing}}}}
  - &none {"204": {description: Done}}
  - &id [{name: id, in: path, required: true, schema: {type: string}}]
paths:
  /settlements:
    post:
      operationId: createSettlement
      summary: Pay a bill
      requestBody: *body
      responses: *one
  /settlements/{id}:
    parameters: *id
    get: {responses: *one}
    delete: {responses: *none}
  /payrolls:
    post:
      operationId: submitPayroll
      summary: New payroll
      requestBody: *body
      responses: *one
  /payrolls/{id}:
    parameters: *id
    get: {responses: *one}
    delete: {responses: *none}
  /petitions:
    post:
      operationId: createPetition
      summary: Erase personal data
      requestBody: *body
      responses: *one
  /petitions/{id}:
    parameters: *id
    get: {responses: *one}
    delete: {responses: *none}
  /checks:
    post:
      operationId: postChecks
      summary: Check Create
      requestBody: *body
      responses: *one
  /checks/{id}:
    parameters: *id
    get: {responses: *one}
    delete: {responses: *none}
  /servers:
    post:
      operationId: launchServer
      summary: Launch a server
      requestBody: *body
      responses: *one
  /servers/{id}:
    parameters: *id
    get: {responses: *one}
    delete: {responses: *none}
  /lists:
    post:
      operationId: lists_post
      summary: Lists
      requestBody: *body
      responses: *one
  /lists/{id}:
    parameters: *id
    get: {responses: *one}
    delete: {responses: *none}
