openapi: 3.0.3
info: {title: Garden, version: '1'}
servers: [{url: 'https://garden.example.com'}]
paths:
  /beds:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      parameters: [{name: plot, in: query, required: true, schema: {type: string}}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
    delete:
      parameters: [{name: plot, in: query, required: true, schema: {type: string}}]
      responses: {'204': {description: Done}}
  /ponds:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Pond'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Pond'}}}}
  /ponds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      parameters: [{name: plot, in: query, required: true, schema: {type: string}}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Pond'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Pond'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Pond'}}}}
    delete:
      parameters: [{name: plot, in: query, required: true, schema: {type: string}}]
      responses: {'204': {description: Done}}
  /sheds:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
  /sheds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      parameters: [{name: plot, in: query, required: true, schema: {type: string}, description: The slug of the plot.}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
    delete:
      parameters: [{name: plot, in: query, required: true, schema: {type: string}, description: The slug of the plot.}]
      responses: {'204': {description: Done}}
  /gates:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
  /gates/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      parameters: [{name: X-Plot-Id, in: header, required: true, schema: {type: string}}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Bed'}}}}
    delete:
      parameters: [{name: X-Plot-Id, in: header, required: true, schema: {type: string}}]
      responses: {'204': {description: Done}}
  /hoses:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [data]
              properties:
                data:
                  type: object
                  required: [type]
                  properties:
                    id: {type: string}
                    type: {type: string, enum: [hoses]}
                    attributes: {type: object, properties: {name: {type: string}}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    required: [type]
                    properties:
                      id: {type: string}
                      type: {type: string, enum: [hoses]}
                      attributes: {type: object, properties: {id: {type: string}, name: {type: string}}}
  /hoses/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    required: [type]
                    properties:
                      id: {type: string}
                      type: {type: string, enum: [hoses]}
                      attributes: {type: object, properties: {id: {type: string}, name: {type: string}}}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [data]
              properties:
                data:
                  type: object
                  required: [type]
                  properties:
                    id: {type: string}
                    type: {type: string, enum: [hoses]}
                    attributes: {type: object, properties: {name: {type: string}}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    required: [type]
                    properties:
                      id: {type: string}
                      type: {type: string, enum: [hoses]}
                      attributes: {type: object, properties: {id: {type: string}, name: {type: string}}}
    delete: {responses: {'204': {description: Done}}}
  /pumps:
    post:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [data]
              properties:
                data:
                  type: object
                  required: [type]
                  properties:
                    id: {type: string}
                    type: {type: string, enum: [pumps]}
                    attributes: {type: object, required: [id], properties: {id: {type: string}, name: {type: string}}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    required: [type]
                    properties:
                      id: {type: string}
                      type: {type: string, enum: [pumps]}
                      attributes:
                        type: object
                        required: [id]
                        properties: {id: {type: string}, name: {type: string}}
  /pumps/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    required: [type]
                    properties:
                      id: {type: string}
                      type: {type: string, enum: [pumps]}
                      attributes:
                        type: object
                        required: [id]
                        properties: {id: {type: string}, name: {type: string}}
    put:
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [data]
              properties:
                data:
                  type: object
                  required: [type]
                  properties:
                    id: {type: string}
                    type: {type: string, enum: [pumps]}
                    attributes: {type: object, required: [id], properties: {id: {type: string}, name: {type: string}}}
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [data]
                properties:
                  data:
                    type: object
                    required: [type]
                    properties:
                      id: {type: string}
                      type: {type: string, enum: [pumps]}
                      attributes:
                        type: object
                        required: [id]
                        properties: {id: {type: string}, name: {type: string}}
    delete: {responses: {'204': {description: Done}}}
  /gardeners/{id}/badges:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    post:
      summary: Add badges to the gardener
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Badge'}}}}
      responses: {'204': {description: Done}}
    get:
      responses:
        '200':
          description: Done
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Badge'}}}}
    delete:
      summary: Delete badges of the gardener
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Badge'}}}}
      responses: {'204': {description: Done}}
components:
  schemas:
    Bed:
      type: object
      required: [name, plot]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        plot: {type: object, required: [id], properties: {id: {type: string}}}
    Pond:
      type: object
      required: [name, plot]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        plot: {type: object, required: [id, corner], properties: {id: {type: string}, corner: {type: string}}}
    Badge:
      type: object
      properties: {id: {type: string}, name: {type: string}, note: {type: string}, shared: {type: boolean}}
