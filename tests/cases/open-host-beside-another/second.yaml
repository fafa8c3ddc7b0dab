openapi: 3.1.0
info: {title: Park, version: "1.0"}
servers: [{url: "https://parks.example"}]
paths:
  /bench:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}}
