openapi: 3.1.0
info: {title: Harbour, version: "1"}
paths:
  /berths:
    post:
      x-speakeasy-entity-operation: Berth#create
      x-speakeasy-group: berths
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: "#/components/schemas/NewPontoon"
                - $ref: "#/components/schemas/NewMooring"
              discriminator:
                propertyName: type
                mapping:
                  floating: "#/components/schemas/NewPontoon"
                  buoy: "#/components/schemas/NewMooring"
      responses: &berth
        "200":
          description: The berth.
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/Pontoon"
                  - $ref: "#/components/schemas/Mooring"
                discriminator:
                  propertyName: type
                  mapping:
                    floating: "#/components/schemas/Pontoon"
                    buoy: "#/components/schemas/Mooring"
  /berths/{berthId}:
    parameters:
      - {name: berthId, in: path, required: true, schema: {type: string}, x-speakeasy-match: id}
    get:
      x-speakeasy-entity-operation: Berth#read
      responses: *berth
    patch:
      x-speakeasy-entity-operation: Berth#update
      requestBody:
        content:
          application/json:
            schema: {type: object, additionalProperties: false, properties: {name: {type: string}}}
      responses: *berth
    delete:
      x-speakeasy-entity-operation: Berth#delete
      parameters:
        - {name: force, in: query, schema: {type: boolean}, x-speakeasy-param-force-new: true}
        - {name: trace, in: query, schema: {type: boolean}, x-speakeasy-terraform-ignore: true}
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {farewell: {type: string}}}
      responses: &gone {"204": {description: Deleted.}}
  /boats:
    post:
      x-speakeasy-entity-operation: Boat#create
      requestBody: &boatBody
        content: &boatContent {application/json: {schema: {$ref: "#/components/schemas/Boat"}}}
      responses: &boat {"200": {description: The boat., content: *boatContent}}
  /boats/{id}:
    parameters: [&id {name: id, in: path, required: true, schema: {type: string}}]
    get:
      x-speakeasy-entity-operation: Boat#read
      x-speakeasy-tide-table: north
      responses: *boat
    put:
      x-speakeasy-entity-operation: Boat#update
      requestBody: *boatBody
      responses: *boat
    delete: {responses: *gone}
  /permits:
    post:
      x-speakeasy-entity-operation: Permit#create
      requestBody: &permitBody
        content: &permitContent {application/json: {schema: {$ref: "#/components/schemas/Permit"}}}
      responses: &permit {"200": {description: The permit., content: *permitContent}}
  /permits/{id}:
    parameters: [*id]
    put:
      x-speakeasy-entity-operation: Permit#update
      requestBody: *permitBody
      responses: *permit
    delete:
      x-speakeasy-entity-operation: Permit#delete
      responses: *gone
  /boats/{boatId}/crew:
    post:
      x-speakeasy-entity-operation: CrewMember#create
      parameters: [&boatId {name: boatId, in: path, required: true, schema: {type: string}}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [id]
              properties:
                id: {type: string, x-speakeasy-name-override: sailor_id}
      responses: {"201": {description: Added.}}
  /boats/{boatId}/crew/{sailorId}:
    delete:
      x-speakeasy-entity-operation: CrewMember#delete
      parameters: [*boatId, {name: sailorId, in: path, required: true, schema: {type: string}}]
      responses: *gone
  /signals:
    post:
      x-speakeasy-entity-operation: Signal#create
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [text], properties: {text: {type: string}}}
      responses: {"204": {description: Sent.}}
  /tides:
    put:
      x-speakeasy-entity-operation: Tide#update
      responses: {"204": {description: Set.}}
components:
  schemas:
    NewPontoon:
      type: object
      required: [type, name]
      properties:
        type: {type: string, enum: [floating]}
        name: {type: string}
        metres: {type: integer}
    NewMooring:
      type: object
      required: [type, name]
      properties:
        type: {type: string, enum: [buoy]}
        name: {type: string}
        depth: {type: integer}
    Assigned:
      type: object
      required: [id]
      properties:
        id: {type: string}
    Pontoon:
      allOf: [{$ref: "#/components/schemas/NewPontoon"}, {$ref: "#/components/schemas/Assigned"}]
    Mooring:
      allOf: [{$ref: "#/components/schemas/NewMooring"}, {$ref: "#/components/schemas/Assigned"}]
    DieselEngine:
      type: object
      title: An engine
      required: [kind]
      properties:
        kind: {type: string, enum: [diesel]}
        litres: {type: integer}
    SailV2:
      type: object
      x-speakeasy-name-override: Canvas
      required: [kind]
      properties:
        kind: {type: string, enum: [sail]}
        area: {type: integer}
    Boat:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        log: {type: string, x-speakeasy-terraform-ignore: schema}
        drive:
          oneOf:
            - $ref: "#/components/schemas/DieselEngine"
            - $ref: "#/components/schemas/SailV2"
            - title: Pair of Oars
              type: object
              required: [kind]
              properties: {kind: {type: string, enum: [oars]}, length: {type: integer}}
            - type: object
              required: [kind]
              properties: {kind: {type: string, enum: [pole]}, wood: {type: string}}
        draught:
          oneOf: [{type: integer}, {type: string}]
        flags:
          oneOf: [{type: string}, {type: array, items: {type: string}}]
    Permit:
      type: object
      required: [holder]
      properties:
        id: {type: string, readOnly: true}
        holder: {type: string}
