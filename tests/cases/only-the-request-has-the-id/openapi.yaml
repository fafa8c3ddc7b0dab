openapi: 3.0.3
info: {title: Garden, version: "1"}
paths:
  /sheds:
    post:
      requestBody:
        content: &shed {application/json: {schema: {properties: {name: {type: string}, size: {type: integer}}}}}
      responses: {"204": {description: Made.}}
  /sheds/{name}:
    parameters: [{name: name, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: The shed., content: *shed}}
    delete:
      responses: {"204": {description: Gone.}}
