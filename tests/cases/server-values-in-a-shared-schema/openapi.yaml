openapi: 3.0.3
info: {title: Garden, version: "1"}
paths:
  /beds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /plants:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}}
  /plants/{plantId}:
    parameters: [{name: plantId, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Plant"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /sheds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
  /sheds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: integer}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /paths:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Path"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Path"}}}}}
  /paths/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Path"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Path"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Path"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /ponds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pond"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Pond"}}}}}
  /ponds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Pond"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pond"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Pond"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    Bed:
      type: object
      required: [name]
      properties:
        id: {type: string}
        name: {type: string}
        href: {type: string}
        lastUsed: {type: string, format: date-time}
        timeCreated: {type: string, format: date-time}
        plantCount: {type: integer}
        nodeCount: {type: integer}
        changeTime: {type: string}
        state: {type: string, enum: [ready, creating, failed]}
        status: {type: string, enum: [enabled, disabled]}
        area: {type: integer, description: "The area. Read-only; derived from the edges."}
        code: {type: string, description: "Auto-generated. Can be set to keep an old code."}
        history: {type: object, properties: {createdBy: {type: string}, createdByEmail: {type: string}, updatedDateTime: {type: string, format: date-time}}}
        filter: {type: object, properties: {createdBy: {type: string}, text: {type: string}}}
        links: {type: array, items: {type: object, properties: {title: {type: string}, url: {type: string}}}}
        valve: {type: object, properties: {id: {type: string}, flow: {type: integer}, lastSeenAt: {type: string, format: date-time}}}
    Plant:
      type: object
      required: [name]
      properties:
        plantId: {type: string}
        name: {type: string}
    Shed:
      type: object
      required: [id, name, createdAt]
      properties:
        id: {type: integer}
        name: {type: string}
        createdAt: {type: string, format: date-time}
    Path:
      type: object
      required: [id]
      properties:
        id: {type: string}
        width: {type: integer}
    Pond:
      type: object
      required: [name]
      properties:
        id: {type: string}
        name: {type: string}
        lastUsed: {type: string, format: date-time}
