# One resource for each convention that moves a property.
openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /kilns:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Kiln"}}}}}}
    post: &write_kilns
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewKiln"}}}}
      responses: &read_kilns {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
  /kilns/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *read_kilns}
    patch: *write_kilns
    delete: {responses: {"204": {description: Deleted}}}
  /pots:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Pot"}}}}}}
    post: &write_pots
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pot"}}}}
      responses: &read_pots {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Pot"}}}}}
  /pots/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *read_pots}
    patch: *write_pots
    delete: {responses: {"204": {description: Deleted}}}
  /wheels:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Wheel"}}}}}}
    post: &write_wheels
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Wheel"}}}}
      responses: &read_wheels {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Wheel"}}}}}
  /wheels/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *read_wheels}
    patch: *write_wheels
    delete: {responses: {"204": {description: Deleted}}}
  /glazes:
    get:
      responses: {"200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Glaze"}}}}}}
    post: &write_glazes
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewGlaze"}}}}
      responses: &read_glazes {"200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Glaze"}}}}}
  /glazes/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *read_glazes}
    patch: *write_glazes
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    NewKiln:
      type: object
      required: [name]
      properties:
        name: {type: string}
        owner_id: {type: integer}
        lit: {type: boolean}
        theme: {type: string}
        rack: {type: object, required: [id], properties: {id: {type: integer}}}
        editors: {type: array, items: {type: integer}}
    Kiln:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        owner: &named {type: object, properties: {id: {type: integer}, name: {type: string}}}
        is_lit: {type: boolean}
        settings: {type: object, properties: {theme: {type: string}, tint: {type: string}}}
        rack: *named
        editors: {type: array, items: *named}
    Pot:
      type: object
      required: [type, attributes]
      properties:
        id: {type: string, readOnly: true}
        type: {type: string, enum: [pots]}
        attributes:
          type: object
          required: [name]
          properties:
            name: {type: string}
            clay: {type: string}
            type: {type: string}
            label: {type: string, readOnly: true}
        relationships:
          type: object
          properties:
            kiln:
              type: object
              properties:
                data:
                  type: object
                  required: [id, type]
                  properties: {id: {type: string}, type: {type: string, enum: [kilns]}}
    Wheel:
      type: object
      required: [name]
      properties:
        id: {type: string}
        name: {type: string}
        mode: {type: string, enum: [fast, slow]}
        label: {type: string, readOnly: true}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    NewGlaze:
      type: object
      required: [profile]
      properties:
        profile: &profile {type: object, properties: {name: {type: string}, gloss: {type: integer}}}
    Glaze:
      type: object
      properties:
        id: {type: string}
        label: {type: string}
        profile: *profile
