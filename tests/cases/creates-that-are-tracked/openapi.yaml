openapi: 3.0.3
info: {title: Yard, version: "1"}
paths:
  /halls:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {type: string}}}}}
  /halls/{hall}:
    parameters: [{name: hall, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Hall"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /looms:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Loom"}}}}}
  /looms/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Loom"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /keys:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewKey"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}}
  /keys/{key}:
    parameters: [{name: key, in: path, required: true, description: The id of the key, schema: {type: integer}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /vats:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {type: object, properties: {requestId: {type: string}, vatId: {type: string}}}}}}}
  /vats/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Vat"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /mills:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Mill"}}}}}
  /mills/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Mill"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /mills/{mill_id}/wheels:
    parameters: [{name: mill_id, in: path, required: true, schema: {type: string}}]
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewWheel"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Mill"}}}}}
  /mills/{mill_id}/wheels/{id}:
    parameters: [{name: mill_id, in: path, required: true, schema: {type: string}}, {name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Wheel"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /pumps:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewPump"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
  /pumps/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /bins:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Vat"}}}}}
  /bins/{bin_id}:
    parameters: [{name: bin_id, in: path, required: true, schema: {type: string}}]
    get:
      parameters: [{name: bin_id, in: query, required: true, schema: {type: string}}]
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Vat"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /leases:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {region: {type: string}}}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Lease"}}}}}
  /leases/{lease}:
    parameters: [{name: lease, in: path, required: true, schema: {type: string, format: ipv6}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Lease"}}}}}
    delete:
      responses: {"204": {description: Done}}
components:
  schemas:
    New:
      type: object
      required: [name]
      properties:
        name: {type: string}
    Hall:
      type: object
      properties:
        name: {type: string}
        floor: {type: string}
    Loom:
      type: object
      properties:
        entity_id: {type: string}
        name: {type: string}
    NewKey:
      type: object
      required: [key]
      properties:
        key: {type: string}
    Key:
      type: object
      properties:
        id: {type: integer}
        key: {type: string}
    Vat:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
    Mill:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        wheels: {type: array, items: {$ref: "#/components/schemas/Wheel"}}
    NewWheel:
      type: object
      required: [label]
      properties:
        label: {type: string}
    Wheel:
      type: object
      properties:
        id: {type: string}
        label: {type: string}
    NewPump:
      type: object
      required: [type, parent_id]
      properties:
        parent_id: {type: string}
        serial: {type: string, pattern: "/^[a-z]+$/"}
        type: {type: string, enum: [hand, steam]}
    Pump:
      type: object
      properties:
        id: {type: string}
        type: {type: string, enum: [pump]}
        parent: {$ref: "#/components/schemas/Pump"}
    Lease:
      type: object
      properties:
        ip: {type: string, format: ipv6}
        region: {type: string}
