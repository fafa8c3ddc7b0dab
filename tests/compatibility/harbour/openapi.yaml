openapi: 3.0.3
info: {title: Harbour, version: "1"}
paths:
  /berths:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Berth"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Berth"}}}}}
  /berths/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Berth"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Berth"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Berth"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
  /buoys:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
  /buoys/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
  /cranes:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Crane"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Crane"}}}}}
  /cranes/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Crane"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Crane"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Crane"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
  /tugs:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tug"}}}}
      responses: {"201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tug"}}}}}
  /tugs/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tug"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tug"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Tug"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
  /settings:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}}}
components:
  schemas:
    Berth:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        note: {type: string}
        depth: {type: integer}
        services: {type: array, items: {type: string}}
        labels: {type: object, additionalProperties: {type: string}}
        fenders: {type: array, items: {type: object, required: [side], properties: {side: {type: string}, material: {type: string}}}}
        password: {type: string}
        pin: {type: string, writeOnly: true}
        seal: {type: string, writeOnly: true}
    Buoy:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        colour: {type: string}
        light: {type: string}
    Crane:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        boom:
          type: object
          properties:
            paint: {type: string}
            hoists: {type: array, items: {type: object, required: [tonnes], properties: {tonnes: {type: integer}}}}
        shifts: {type: array, items: {type: object, required: [day], properties: {day: {type: string}}}}
        owner: {type: object, required: [email], properties: {email: {type: string}}}
    Tug:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
    Settings:
      type: object
      properties:
        motto: {type: string}
