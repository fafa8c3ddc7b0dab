openapi: 3.0.3
info: {title: Quay, version: '1'}
servers: [{url: 'https://mock.quay.invalid', description: Mock}]
security: [{bearer: []}]
paths:
  /sessions:
    post:
      security: [{basic: []}]
      responses: {'200': {description: A token., content: {application/json: {schema: {type: object, properties: {token: {type: string}}}}}}}
  /tide:
    get: {responses: {'200': {description: It., content: {application/json: {schema: {type: object, properties: {level: {type: integer}}}}}}}}
components:
  securitySchemes:
    basic: {type: http, scheme: basic}
    bearer: {type: http, scheme: bearer}
