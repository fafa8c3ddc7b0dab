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
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /tags:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tag"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Tag"}}}}}
  /tags/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Tag"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Tag"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Tag"}}}}}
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
  /pumps:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
  /pumps/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
    delete: {responses: {"204": {description: Deleted}}}
  /sheds:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/ShedInput"}}}}
      responses: {"201": {description: Created, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
  /sheds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/ShedInput"}}}}
      responses: {"200": {description: Updated, content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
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
        id: {type: string, readOnly: true}
        name: {type: string}
        tags: {type: array, items: {$ref: "#/components/schemas/NestedTag"}}
        project: {$ref: "#/components/schemas/Project"}
        well: {$ref: "#/components/schemas/Well"}
        pump: {$ref: "#/components/schemas/Pump"}
        edge: {type: object, properties: {id: {type: string}, height: {type: integer}}}
        sign: {type: object, properties: {name: {type: string}}}
    Project:
      type: object
      required: [projectId]
      properties:
        projectId: {type: string}
    NestedTag:
      type: object
      required: [name, slug]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        slug: {type: string}
        color: {type: string}
    Tag:
      type: object
      required: [name, slug]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        slug: {type: string}
        color: {type: string}
        description: {type: string}
    Well:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        depth: {type: integer}
    Pump:
      type: object
      properties:
        id: {type: string}
        type: {type: string, enum: [hand, motor]}
        power: {type: integer}
    ShedInput:
      type: object
      required: [project]
      properties:
        name: {type: string}
        project: {$ref: "#/components/schemas/Project"}
        projectId: {type: string}
        yard: {anyOf: [{type: string}, {type: array, items: {type: string}}]}
    Shed:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        project: {$ref: "#/components/schemas/Project"}
        yard: {type: object, properties: {code: {type: string}, size: {type: integer}}}
    Pond:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        tags: {type: array, items: {$ref: "#/components/schemas/NestedTag"}}
        project: {$ref: "#/components/schemas/Project"}
