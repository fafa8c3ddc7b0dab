# The earlier of two versions; see new.yaml.
openapi: 3.0.3
info: {title: Workshop, version: '1'}
servers: [{url: 'https://workshop.example'}]
paths:
  /widgets:
    get:
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Widgets'}}}}}
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewWidget'}}}}
      responses: {'201': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Widget'}}}}}
  /widgets/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    delete: {responses: {'204': {description: Deleted}}}
  /gears:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewGear'}}}}
      responses: {'201': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Gear'}}}}}
  /gears/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Gear'}}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewGear'}}}}
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Gear'}}}}}
  /benches:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bench'}}}}
      responses: {'201': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bench'}}}}}
  /benches/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    delete: {responses: {'204': {description: Deleted}}}
    get:
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bench'}}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bench'}}}}
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bench'}}}}}
components:
  schemas:
    NewWidget:
      type: object
      required: [name, shape]
      properties:
        name: {type: string}
        shape: {type: string, enum: [round]}
        colour: {type: string}
    Widget:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        shape: {type: string, enum: [round]}
    Widgets: {type: array, items: {$ref: '#/components/schemas/Widget'}}
    NewGear:
      type: object
      required: [name]
      properties:
        name: {type: string}
        sizes: {type: array, items: {type: integer}}
        oiled: {type: boolean}
    Gear:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        sizes: {type: array, items: {type: integer}}
    Bench:
      type: object
      required: [name, top]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        top: {oneOf: [{$ref: '#/components/schemas/Wood'}]}
    Wood:
      type: object
      required: [material, grain]
      properties:
        material: {type: string, enum: [wood]}
        grain: {type: string}
