openapi: 3.0.3
info: {title: Shop, version: '1'}
servers: [{url: 'https://shop.invalid'}]
security: [{token: []}]
paths:
  /shelves:
    get: {responses: {'200': {description: All., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Shelf'}}}}}}}
    post: {requestBody: {$ref: '#/components/requestBodies/Shelf'}, responses: {'201': {$ref: '#/components/responses/Shelf'}}}
  /shelves/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: integer}}]
    get: {responses: {'200': {$ref: '#/components/responses/Shelf'}}}
    patch: {requestBody: {$ref: '#/components/requestBodies/Shelf'}, responses: {'200': {$ref: '#/components/responses/Shelf'}}}
    delete: {responses: {'204': {description: Deleted.}}}
  /shelves/{shelf_id}/boxes:
    parameters: [{name: shelf_id, in: path, required: true, schema: {type: integer}}]
    post: {requestBody: {$ref: '#/components/requestBodies/Shelf'}, responses: {'201': {$ref: '#/components/responses/Shelf'}}}
  /shelves/{shelf_id}/boxes/{id}:
    parameters:
    - {name: shelf_id, in: path, required: true, schema: {type: integer}}
    - {name: id, in: path, required: true, schema: {type: integer}}
    get: {responses: {'200': {$ref: '#/components/responses/Shelf'}}}
    patch: {requestBody: {$ref: '#/components/requestBodies/Shelf'}, responses: {'200': {$ref: '#/components/responses/Shelf'}}}
    delete: {responses: {'204': {description: Deleted.}}}
  /vans:
    post: {requestBody: {$ref: '#/components/requestBodies/Shelf'}, responses: {'201': {$ref: '#/components/responses/Shelf'}}}
  /vans/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: integer}}]
    get: {responses: {'200': {$ref: '#/components/responses/Shelf'}}}
    patch: {requestBody: {$ref: '#/components/requestBodies/Shelf'}, responses: {'200': {$ref: '#/components/responses/Shelf'}}}
    delete: {responses: {'204': {description: Deleted.}}}
  /settings:
    get: {responses: {'200': {description: The settings., content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
      responses: {'200': {description: The settings., content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}}
  /tasks/{task}:
    parameters: [{name: task, in: path, required: true, schema: {type: integer}}]
    get: {responses: {'200': {description: A task., content: {application/json: {schema: {type: object, properties: {status: {type: string}}}}}}}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  requestBodies:
    Shelf: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Shelf'}}}}
  responses:
    Shelf: {description: One., content: {application/json: {schema: {$ref: '#/components/schemas/Shelf'}}}}
  schemas:
    Settings:
      type: object
      properties:
        title: {type: string}
    Shelf:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
        description: {type: string}
        admin: {type: boolean}
