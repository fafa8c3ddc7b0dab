openapi: 3.0.3
info: {title: Yard, version: "1"}
paths:
  /kilns:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"202": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
  /kilns/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /sluices:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"202": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Sluice"}}}}}
  /sluices/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Sluice"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /engines:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Engine"}}}}}
  /engines/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Engine"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /engines/{id}/start:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    post:
      responses: {"204": {description: Done}}
  /zones:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Zone"}}}}}
  /zones/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Zone"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /presses:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Press"}}}}}
  /presses/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Press"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /carts:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Cart"}}}}}
  /carts/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Cart"}}}}}
    delete:
      responses: {"204": {description: Done}}
components:
  schemas:
    New:
      type: object
      required: [name]
      properties:
        name: {type: string}
    Kiln:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        status: {type: object, properties: {phase: {type: string, x-extensible-enum: [PROVISIONING, PENDING_ACCEPT, READY, FAILED]}}}
    Sluice:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        state: {type: string, enum: [PROVISIONING, PROVISIONED, NOT_PROVISIONED, DEPROVISIONING, DEPROVISIONED]}
    Engine:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        status: {type: string, enum: [provisioning, running, terminating, terminated]}
    Zone:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        status: {type: string, enum: [pending, active, failed]}
    Press:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        state: {type: string, enum: [STATE_UNSPECIFIED, STATE_CREATING, STATE_NOT_READY, STATE_HEALTHY]}
    Cart:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        backup_status: {type: string, enum: [creating, ready]}
        engine: {$ref: "#/components/schemas/Engine"}
