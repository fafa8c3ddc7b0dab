openapi: 3.0.3
info: {title: Bees, version: "1"}
servers: [{url: /api}]
paths:
  /apiaries:
    get:
      responses:
        "200":
          description: All apiaries.
          content:
            application/json:
              schema: {type: array, items: {type: object}}
