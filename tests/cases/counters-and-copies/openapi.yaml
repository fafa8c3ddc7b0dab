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
  /wells:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Well"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Well"}}}}}
  /wells/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Well"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Well"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Well"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /sheds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
  /sheds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    Bed:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        plant_count: {type: integer, readOnly: true}
        num_weeds: {type: integer, readOnly: true}
        stone_count: {type: integer, readOnly: true}
        max_plant_count: {type: integer, readOnly: true}
        row_count: {type: integer}
        status: {type: string, readOnly: true}
        origin: {type: string, readOnly: true, description: How the bed was created.}
        age: {type: integer, readOnly: true, description: Days since the bed was created.}
        supply: {type: object, readOnly: true, properties: {litres: {type: integer}, well: {$ref: "#/components/schemas/Well"}}}
    Well:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        depth: {type: integer}
        width: {type: integer}
        lining: {type: string}
        state: {type: string, readOnly: true}
    Shed:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        area: {type: integer, readOnly: true}
        damp: {type: integer, readOnly: true}
        depth: {type: integer, readOnly: true}
        heat: {type: integer, readOnly: true}
        height: {type: integer, readOnly: true}
        light: {type: integer, readOnly: true}
        noise: {type: integer, readOnly: true}
        weight: {type: integer, readOnly: true}
        width: {type: integer, readOnly: true}
        roof: {type: object, readOnly: true, properties: {pitch: {type: integer}}}
        camera: {type: object, readOnly: true, properties: {hostname: {type: string}}}
