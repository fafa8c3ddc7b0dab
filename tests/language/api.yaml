openapi: 3.1.0
info: {title: Harbour, version: "1"}
servers: [{url: "https://{region}.harbour.example", variables: {region: {default: north}}}]
paths:
  /piers/{pier}/boats:
    parameters: [{name: pier, in: path, required: true, schema: {type: string}}]
    post:
      operationId: launchBoat
      requestBody: {content: {application/json: {schema: {type: object, properties: {boat: {$ref: "#/components/schemas/Boat"}}}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {$ref: "#/components/schemas/Boat"}}}}}}}
    get:
      parameters: [{name: host, in: query, schema: {type: string}}, {name: flag, in: query, schema: {type: string}}]
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {type: array, items: {$ref: "#/components/schemas/Boat"}}}}}}}}
  /piers/{pier}/boats/{id}:
    parameters: [{name: pier, in: path, required: true, schema: {type: string}}, {name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {$ref: "#/components/schemas/Boat"}}}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Boat"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {$ref: "#/components/schemas/Boat"}}}}}}}
  /piers/{pier}/boats/{id}:scrap:
    parameters: [{name: pier, in: path, required: true, schema: {type: string}}, {name: id, in: path, required: true, schema: {type: string}}]
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {force: {type: boolean}}}}}}
      responses: {"204": {description: OK}}
  /piers/{pier}/boats/{id}/fee:
    parameters: [{name: pier, in: path, required: true, schema: {type: string}}, {name: id, in: path, required: true, schema: {type: string}}]
    put:
      requestBody: {content: {application/json: {schema: {type: object, properties: {fee: {type: number}}}}}}
      responses: {"204": {description: OK}}
  /piers/{pier}/boats/{id}/honk:
    parameters: [{name: pier, in: path, required: true, schema: {type: string}}, {name: id, in: path, required: true, schema: {type: string}}]
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {horn_pin: {type: string}}}}}}
      responses: {"204": {description: OK}}
  /piers/{pier}/sign:
    parameters: [{name: pier, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {lit: {type: boolean}}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {type: object, properties: {lit: {type: boolean}}}}}}
      responses: {"204": {description: OK}}
  /buoys:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Buoy"}}}}}}
  /buoys/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    delete:
      responses: {"204": {description: OK}}
  /cranes:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Buoy"}}}}}}
  /cranes/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    delete:
      responses: {"204": {description: OK}}
  /loads:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Load"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Load"}}}}}
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Load"}}}}}}
  /loads/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Load"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Load"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Load"}}}}}
    delete:
      responses: {"204": {description: OK}}
  /drones:
    post:
      tags: [trial]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    get:
      tags: [trial]
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Buoy"}}}}}}
  /drones/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      tags: [trial]
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    put:
      tags: [trial]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}
      responses: {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Buoy"}}}}}
    delete:
      tags: [trial]
      responses: {"204": {description: OK}}
  /tickets:
    post:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {id: {type: string}, token: {type: string}, ends: {type: string}}}}}}}
  /tickets/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    delete:
      responses: {"204": {description: OK}}
  /tide:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {level: {type: number}, links: {type: string}}}}}}}
  /winds:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {type: object, properties: {knots: {type: number}, links: {type: string}}}}}}}}
  /private/log:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {text: {type: string}}}}}}}
  /pings:
    post:
      responses: {"204": {description: OK}}
components:
  securitySchemes:
    bearer: {type: http, scheme: bearer}
    oauth: {type: oauth2, flows: {clientCredentials: {tokenUrl: "https://harbour.example/token", scopes: {moor: Moor.}}}}
  schemas:
    Boat:
      type: object
      properties:
        id: {type: string, readOnly: true}
        state: {type: string, readOnly: true, enum: [TOWING, MOORED, SUNK]}
        state_reason: {type: string, readOnly: true}
        scrapped_at: {type: string, readOnly: true}
        miles: {type: integer, readOnly: true}
        name: {type: string}
        name_prefix: {type: string}
        paint: {type: string}
        code: {type: string}
        host: {type: string}
        lease: {type: string}
        skipperUuid: {type: string}
        remark: {type: string}
        kind: {type: string}
        links: {type: string}
        updated_at: {type: string}
        masts: {type: integer, maximum: 4}
        fee: {type: number}
        oars: {type: integer, x-private: true}
        labels: {type: object}
        rigging: {type: object}
        flags: {type: array, items: {type: string}}
        crew: {type: array, items: {type: object, required: [name], properties: {name: {type: string}, rank: {type: string, x-private: true}}}}
        hold: {type: object, properties: {freeCrates: {type: integer, readOnly: true}, crates: {type: integer}}}
        radio: {$ref: "#/components/schemas/Radio"}
    Radio:
      type: object
      properties:
        channel: {type: integer}
        lock_pin: {type: string}
        links: {type: string}
        trace: {$ref: "#/components/schemas/Trace"}
    Trace: {type: string, x-private: true}
    Buoy:
      type: object
      properties:
        id: {type: string, readOnly: true}
        radio: {$ref: "#/components/schemas/Radio"}
        meta: {type: object, properties: {links: {type: string}}}
    Load:
      type: object
      properties: {id: {type: string, readOnly: true}}
      oneOf: [{$ref: "#/components/schemas/Dry"}, {$ref: "#/components/schemas/Wet"}]
      discriminator: {propertyName: sort}
    Dry: {type: object, required: [sort], properties: {sort: {const: dry}, tons: {type: integer}}}
    Wet: {type: object, required: [sort], properties: {sort: {const: wet}, litres: {type: integer}, probe: {type: string, x-private: true}}}
