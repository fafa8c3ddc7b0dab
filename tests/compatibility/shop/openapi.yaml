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
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  requestBodies:
    Shelf: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Shelf'}}}}
  responses:
    Shelf: {description: One., content: {application/json: {schema: {$ref: '#/components/schemas/Shelf'}}}}
  schemas:
    Shelf:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
        description: {type: string}
        admin: {type: boolean}
