openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "https://api.acme.example"}]
paths:
  /kilns:
    get:
      parameters: [{name: slug, in: query, schema: {type: string}}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Kiln"}}}}}
    post:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                preheat: {type: boolean, description: Burns gas at once.}
                order:
                  type: object
                  properties: {kiln: {$ref: "#/components/schemas/Kiln"}, urgent: {type: boolean}}
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema:
                type: object
                properties: {kiln: {$ref: "#/components/schemas/Kiln"}, receipt: {type: string}}
  /kilns/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                properties: {kiln: {$ref: "#/components/schemas/Kiln"}, weather: {type: string}}
    delete:
      responses: {"204": {description: Deleted}}
  /kilns/{id}/fire:
    post:
      summary: Fire a kiln
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      requestBody:
        content: {application/json: {schema: {type: object, properties: {cone: {type: integer, description: Higher is hotter.}}}}}
      responses: {"202": {description: Started}}
  /door:
    get:
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                properties:
                  street: {type: string}
                  combination: {type: string, description: Opens the workshop.}
  /visits:
    post:
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, properties: {token: {type: string}}}}}}
components:
  schemas:
    Kiln:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        slug: {type: string}
        about: {type: string, example: A tall kiln of yellow bricks at the far end of the yard}
        weight: {type: integer, example: 9007199254740993}
