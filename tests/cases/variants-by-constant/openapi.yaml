openapi: 3.0.3
info: {title: Garden, version: '1'}
servers: [{url: 'https://garden.example.com'}]
paths:
  /pumps:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Pump'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Pump'}}}}
  /pumps/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Pump'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Pump'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Pump'}}}}
    delete: {responses: {'204': {description: Done}}}
  /taps:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Tap'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Tap'}}}}
  /taps/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Tap'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Tap'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Tap'}}}}
    delete: {responses: {'204': {description: Done}}}
components:
  schemas:
    Pump:
      type: object
      required: [source]
      properties:
        id: {type: string, readOnly: true}
        source:
          oneOf:
            - {type: object, required: [type, depth], properties: {type: {type: string, enum: [well]}, depth: {type: string}}}
            - {type: object, required: [type, shaft], properties: {type: {type: string, enum: [well]}, shaft: {type: string}}}
            - {type: object, required: [type, volume], properties: {type: {type: string, enum: [barrel]}, volume: {type: string}}}
            - {type: object, required: [type, bank], properties: {type: {type: string, enum: [river, canal]}, bank: {type: string}}}
    Tap:
      type: object
      required: [source]
      properties:
        id: {type: string, readOnly: true}
        source:
          oneOf:
            - {type: object, required: [type, depth], properties: {type: {type: string, enum: [cold, warm]}, depth: {type: string}}}
            - {type: object, required: [type, volume], properties: {type: {type: string, enum: [cold, warm]}, volume: {type: string}}}
