openapi: 3.1.0
info: {title: Town, version: "1.0"}
paths:
  /regions:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {type: string}}}}}}
  /recovery-codes:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {type: string}}}}}}
  /ports:
    get:
      parameters: [{name: cursor, in: query, schema: {type: string}}]
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {next_cursor: {type: string}, items: {type: array, items: {type: integer}}}}}}}}
