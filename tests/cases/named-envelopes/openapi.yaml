openapi: 3.0.3
info: {title: Garden, version: '1'}
servers: [{url: 'https://garden.example.com'}]
paths:
  /signal_routes:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WrappedRoute'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/WrappedRoute'}}}}
  /signal_routes/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/WrappedRoute'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WrappedRoute'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/WrappedRoute'}}}}
    delete: {responses: {'204': {description: Done}}}
  /beds:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [bed]
              properties: {bed: {$ref: '#/components/schemas/Thing'}, notify: {type: boolean}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {type: object, properties: {bed: {$ref: '#/components/schemas/Thing'}, elapsed: {type: string}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {type: object, properties: {bed: {$ref: '#/components/schemas/Thing'}, elapsed: {type: string}}}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [bed]
              properties: {bed: {$ref: '#/components/schemas/Thing'}, notify: {type: boolean}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {type: object, properties: {bed: {$ref: '#/components/schemas/Thing'}, elapsed: {type: string}}}
    delete: {responses: {'204': {description: Done}}}
  /gates:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [gate], properties: {gate: {$ref: '#/components/schemas/Thing'}}}
      responses:
        '200':
          description: Done
          content:
            application/json: {schema: {type: object, properties: {gate: {$ref: '#/components/schemas/Thing'}}}}
  /gates/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json: {schema: {type: object, properties: {gate: {$ref: '#/components/schemas/Thing'}}}}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [gate, mode]
              properties:
                gate: {$ref: '#/components/schemas/Thing'}
                mode: {type: string, enum: [merge]}
                comment: {type: string}
      responses:
        '200':
          description: Done
          content:
            application/json: {schema: {type: object, properties: {gate: {$ref: '#/components/schemas/Thing'}}}}
    delete: {responses: {'204': {description: Done}}}
  /pump_configs:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, config]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                config: {type: object, properties: {speed: {type: string}, colour: {type: string}}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [name, config]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  config: {type: object, properties: {speed: {type: string}, colour: {type: string}}}
  /pump_configs/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [name, config]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  config: {type: object, properties: {speed: {type: string}, colour: {type: string}}}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, config]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string}
                config: {type: object, properties: {speed: {type: string}, colour: {type: string}}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [name, config]
                properties:
                  id: {type: string, readOnly: true}
                  name: {type: string}
                  config: {type: object, properties: {speed: {type: string}, colour: {type: string}}}
    delete: {responses: {'204': {description: Done}}}
components:
  schemas:
    Thing:
      type: object
      required: [name]
      properties: {id: {type: string, readOnly: true}, name: {type: string}, colour: {type: string}}
    WrappedRoute:
      type: object
      required: [signal_route]
      properties:
        signal_route:
          oneOf:
            - {type: object, required: [kind, address], properties: {id: {type: string, readOnly: true}, kind: {type: string, enum: [letter]}, address: {type: string}}}
            - {type: object, required: [kind, pitch], properties: {id: {type: string, readOnly: true}, kind: {type: string, enum: [horn]}, pitch: {type: string}}}
