openapi: 3.0.3
info: {title: Garden, version: '1'}
servers: [{url: 'https://garden.example.com'}]
paths:
  /bells:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bell'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bell'}}}}
  /bells/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bell'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bell'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bell'}}}}
    delete: {responses: {'204': {description: Done}}}
  /lamps:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, type]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                type: {type: string, enum: [oil, gas], readOnly: true}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [name, type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, enum: [oil, gas], readOnly: true}
  /lamps/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [name, type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, enum: [oil, gas], readOnly: true}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, type]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                type: {type: string, enum: [oil, gas], readOnly: true}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [name, type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, enum: [oil, gas], readOnly: true}
    delete: {responses: {'204': {description: Done}}}
  /vanes:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [type]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                type: {type: string, description: The value should always be `wind_vane`.}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, description: The value should always be `wind_vane`.}
  /vanes/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, description: The value should always be `wind_vane`.}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [type]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                type: {type: string, description: The value should always be `wind_vane`.}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, description: The value should always be `wind_vane`.}
    delete: {responses: {'204': {description: Done}}}
  /pots:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [type]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                type: {type: string, description: Must be `clay` or `tin`.}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, description: Must be `clay` or `tin`.}
  /pots/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, description: Must be `clay` or `tin`.}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [type]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                type: {type: string, description: Must be `clay` or `tin`.}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [type]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  type: {type: string, description: Must be `clay` or `tin`.}
    delete: {responses: {'204': {description: Done}}}
  /beds:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    delete:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [bed_id, reason, confirm]
              properties:
                bed_id: {type: string}
                reason: {type: string}
                confirm: {type: string, enum: ['yes']}
                force: {type: boolean}
      responses: {'204': {description: Done}}
  /gates:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
  /gates/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    delete:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties: {data: {type: object, properties: {id: {type: string}, type: {type: string, enum: [gates]}}}}
      responses: {'204': {description: Done}}
  /labels:
    post:
      summary: Create a label
      parameters:
        - {name: name, in: query, required: true, schema: {type: string}}
        - {name: colour, in: query, schema: {type: string}}
        - {name: pretty, in: query, schema: {type: string}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
  /labels/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    delete: {responses: {'204': {description: Done}}}
    patch:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
  /seeds:
    post:
      requestBody:
        required: true
        content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200':
          description: Done
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Thing'}}}}
  /seeds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    delete: {responses: {'204': {description: Done}}}
  /ponds:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
  /ponds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    put:
      requestBody:
        required: true
        content:
          application/json-patch+json:
            schema:
              type: array
              items: {type: object, properties: {op: {type: string}, path: {type: string}, value: {type: string}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    delete: {responses: {'204': {description: Done}}}
  /sheds:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [name], properties: {name: {type: string}, size: {type: string}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
  /sheds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [name, size], properties: {name: {type: string}, size: {type: string}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    delete: {responses: {'204': {description: Done}}}
components:
  schemas:
    Thing:
      type: object
      required: [name]
      properties: {id: {type: string, readOnly: true}, name: {type: string}, colour: {type: string}}
    Base: {type: object, properties: {id: {type: string, readOnly: true}, type: {type: string, readOnly: true}}}
    Reference: {allOf: [{$ref: '#/components/schemas/Base'}, {required: [id, type]}]}
    TowerReference:
      allOf:
        - {$ref: '#/components/schemas/Reference'}
        - {type: object, properties: {type: {type: string, enum: [tower_reference]}}}
    Bell:
      allOf:
        - {$ref: '#/components/schemas/Base'}
        - {type: object, required: [type, name], properties: {type: {type: string, enum: [hand_bell, tower_bell]}, name: {type: string}, tower: {$ref: '#/components/schemas/TowerReference'}}}
