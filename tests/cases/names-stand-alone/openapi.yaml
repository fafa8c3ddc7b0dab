openapi: 3.0.3
info: {title: Garden, version: "1"}
components:
  schemas:
    Text: &text {type: string}
    New: &new {type: object, required: [name], properties: {name: *text, note: *text}}
    Object: &object {type: object, properties: {id: *text, name: *text, note: *text}}
    MapperRepresentation: *object
paths:
  /sip/domains:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /sip/domains/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /sip/domains/{domain_id}/rules:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /sip/domains/{domain_id}/rules/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /sip/domains/{domain_id}/auth/calls/mappings:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /sip/domains/{domain_id}/auth/calls/mappings/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /integrations/ferry/accounts:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /integrations/ferry/accounts/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /integrations/ferry/accounts/{account_id}/resources:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /integrations/ferry/accounts/{account_id}/resources/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /clients:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /clients/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /clients-tokens:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /clients-tokens/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /resources:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /resources/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /resources/{resource_id}/labels:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /resources/{resource_id}/labels/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /projects/{project_id}/items:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /projects/{project_id}/items/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /numbers/{resource_id}/plugins:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /numbers/{resource_id}/plugins/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  /clients/{id1}/mappers/models:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/MapperRepresentation"}}}}}
  /clients/{id1}/mappers/models/{id2}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/MapperRepresentation"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /{realm}:
    put:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *new}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *new}}}}
    delete:
      responses: {"204": {description: Done.}}
