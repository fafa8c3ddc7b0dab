openapi: 3.0.3
info: {title: Shop, version: '1'}
paths:
  /options/{name}:
    parameters: [{name: name, in: path, required: true, schema: {type: string}}]
    get: {responses: &option {'200': {description: One., content: {application/json: {schema: {type: object, properties: {name: {type: string}, value: {type: string}}}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {type: object, required: [value], properties: {value: {type: string}}}}}}
      responses: *option
    delete: {responses: {'204': {description: Unset.}}}
