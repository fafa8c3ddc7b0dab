# The later of two versions. It only adds to old.yaml, and inference alone would break each resource.
openapi: 3.0.3
info: {title: Workshop, version: '2'}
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
    get:
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Widget'}}}}}
    patch:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WidgetChange'}}}}
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Widget'}}}}}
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
    delete: {responses: {'204': {description: Deleted}}}
    patch:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GearChange'}}}}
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
  /bolts:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bolt'}}}}
      responses: {'201': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bolt'}}}}}
  /bolts/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    delete: {responses: {'204': {description: Deleted}}}
    get:
      responses: {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bolt'}}}}}
components:
  schemas:
    NewWidget:
      type: object
      required: [name, shape]
      properties:
        name: {type: string}
        shape: {type: string, enum: [round, square]}
        colour: {type: string, default: red}
        note: {type: string}
    WidgetChange:
      type: object
      properties:
        name: {type: string}
        colour: {type: string, default: red}
        note: {type: string}
    Widget:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        shape: {type: string, enum: [round, square]}
        colour: {type: string, default: red}
        note: {type: string}
    Widgets: {type: array, items: {$ref: '#/components/schemas/Widget'}}
    NewGear:
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 40}
        sizes: {type: array, items: {type: integer}, uniqueItems: true}
        oiled: {type: boolean}
    GearChange:
      type: object
      properties:
        name: {type: string}
        sizes: {type: array, items: {type: integer}, uniqueItems: true}
        oiled: {type: boolean}
    Gear:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        sizes: {type: array, items: {type: integer}, uniqueItems: true}
        oiled: {type: boolean, default: true}
    Bench:
      type: object
      required: [name, top]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        top: {oneOf: [{$ref: '#/components/schemas/Wood'}, {$ref: '#/components/schemas/Steel'}]}
        height: {type: integer, default: 90}
    Wood:
      type: object
      required: [material, grain]
      properties:
        material: {type: string, enum: [wood]}
        grain: {type: string}
    Steel:
      type: object
      required: [material, gauge]
      properties:
        material: {type: string, enum: [steel]}
        gauge: {type: integer}
    Bolt:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
