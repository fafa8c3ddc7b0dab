openapi: 3.0.3
info: {title: Pets, version: "1"}
paths:
  /pets:
    get:
      parameters:
        - {name: page, in: query, schema: {type: integer}}
        - {name: per_page, in: query, schema: {type: integer}}
      responses:
        "200":
          description: ""
          content:
            application/json:
              schema:
                properties:
                  pets: {type: array, items: &pet {$ref: "#/components/schemas/Pet"}}
                  total: {type: integer}
                  next: {type: string, nullable: true}
    post:
      requestBody: &body
        content:
          application/json: {schema: *pet}
          application/merge-patch+json: {schema: *pet}
          application/json-patch+json: {schema: {type: array}}
          multipart/form-data: {schema: *pet}
          application/x-www-form-urlencoded: {schema: *pet}
      responses:
        "201": &one
          description: ""
          headers: {Location: {schema: {type: string}}, ETag: {schema: {type: string}}}
          content: {application/json: {schema: {properties: {pet: *pet}}}}
  /pets/{id}:
    parameters: &id [{name: id, in: path, required: true, schema: {type: integer}}]
    get: &read {responses: {"200": *one}}
    put: &write {requestBody: *body, responses: {"200": *one}}
    patch: *write
    delete: &empty {responses: {"204": {description: ""}}}
  /favourites/{id}: {parameters: *id, put: *empty, get: *empty, delete: *empty}
  /mascot: {get: *read, put: *write}
  /strays/create: {post: *write}
  /strays/{id}:delete: {parameters: *id, post: *empty}
  /strays:
    get:
      parameters:
        - {name: cursor, in: query, schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer}}
        - {name: limit, in: query, schema: {type: integer}}
        - {name: X-Shelter, in: header, schema: {type: integer}}
      responses:
        "200": {description: "", content: {application/json: {schema: {type: array, items: *pet}}}}
  /clones:
    post:
      requestBody: *body
      responses:
        "202": &operation
          description: ""
          content:
            application/json:
              schema:
                properties: {id: {type: string}, done: {type: boolean}, resource_id: {type: integer}}
  /clones/{id}: {parameters: *id, get: *read}
  /operations/{id}: {parameters: *id, get: {responses: {"200": *operation}}}
components:
  securitySchemes:
    oauth: {type: oauth2, flows: {clientCredentials: {tokenUrl: /oauth/token, scopes: {}}}}
  schemas:
    Pet:
      type: object
      required: [id, name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string, pattern: "(unreadable"}
        legs: {type: integer, default: 4, minimum: 0, exclusiveMinimum: true}
        owner: {type: string, format: email, nullable: true}
        password: {type: string, writeOnly: true, minLength: 8}
        status: {type: string, readOnly: true, enum: [failed, creating, active]}
        tags: {type: array, items: {type: string}}
        ancestor: &ancestor {$ref: "#/components/schemas/Ancestor"}
        home:
          oneOf: [{$ref: "#/components/schemas/Tank"}, {type: object}]
          discriminator: {propertyName: kind, mapping: {tank: Tank}}
    Tank: {type: object, required: [litres]}
    Ancestor:
      readOnly: false
      properties:
        mother: {readOnly: true, allOf: [*ancestor]}
        father: {readOnly: true, allOf: [*ancestor]}
