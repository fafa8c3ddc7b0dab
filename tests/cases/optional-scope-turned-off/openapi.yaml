openapi: 3.0.3
info: {title: Garden, version: '1'}
servers: [{url: 'https://garden.example.com'}]
paths:
  /beds:
    post:
      parameters: [{name: teamId, in: query, schema: {type: string}, description: The team that owns the object.}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      parameters: [{name: teamId, in: query, schema: {type: string}, description: The team that owns the object.}]
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    put:
      parameters: [{name: teamId, in: query, schema: {type: string}, description: The team that owns the object.}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
    delete:
      parameters: [{name: teamId, in: query, schema: {type: string}, description: The team that owns the object.}]
      responses: {'204': {description: Done}}
components:
  schemas:
    Thing: {type: object, required: [name], properties: {id: {type: string, readOnly: true}, name: {type: string}}}
