openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "https://api.acme.example"}]
security: [{key: []}]
paths:
  /depots:
    post:
      summary: Open a depot
      description: Only the owners of an account may use this operation.
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewDepot"}
            example: {name: North, size: 200m2, kind: cold}
      responses:
        "201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Depot"}}}}
  /depots/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      summary: Get a depot
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Depot"}}}}
    put:
      summary: Edit a depot
      description: Bays that the request omits are removed. Only the owners of an account may use this operation.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
                bays: {type: array, items: {$ref: "#/components/schemas/Bay"}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Depot"}}}}
    delete:
      summary: Close a depot
      description: A closed depot can still be read for 30 days.
      parameters: [{name: purge, in: query, description: Erases the depot at once., schema: {type: boolean}}]
      responses:
        "204": {description: Closed}
  /depots/{id}/resize:
    post:
      summary: Change the size
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      requestBody:
        content: {application/json: {schema: {type: object, properties: {size: {type: string, description: Never smaller.}}}}}
      responses:
        "204": {description: Resized}
  /vans:
    post:
      summary: Register a van
      requestBody:
        content: {application/json: {schema: {$ref: "#/components/schemas/Van"}}}
      responses:
        "201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Van"}}}}
  /vans/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Van"}}}}
    delete:
      summary: Scrap a van
      responses:
        "204": {description: Deleted}
components:
  securitySchemes:
    key: {type: apiKey, in: header, name: X-Key, description: "Write the word Depot, a space and then the key."}
  schemas:
    NewDepot:
      type: object
      required: [name, size]
      properties:
        name: {type: string, description: The name of the depot.}
        size: {type: string, description: 'In square metres, such as "200m2".'}
        gate: {type: string, x-audited: true}
        bays: {type: array, items: {$ref: "#/components/schemas/Bay"}}
    Depot:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        size: {type: integer}
        bays: {type: array, items: {$ref: "#/components/schemas/Bay"}}
        phase: {type: string, enum: [open, shut]}
    Bay:
      type: object
      properties:
        label: {type: string, description: Painted on the floor.}
        use: {type: string, enum: [loading, parking]}
    Van:
      type: object
      required: [plate]
      properties:
        id: {type: string, readOnly: true}
        plate: {type: string, description: As the authority issued it.}
