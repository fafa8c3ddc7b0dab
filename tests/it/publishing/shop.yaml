openapi: 3.0.3
info: {title: Acme Shop API, version: "1"}
tags: [{name: pet, description: Operations about pet}]
paths:
  /pets:
    post:
      tags: [pet]
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewPet"}}}}
      responses: &pet {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Pet"}}}}}
  /pets/{id}:
    parameters: &id [{name: id, in: path, required: true, schema: {type: integer}}]
    get: {responses: *pet}
    patch:
      requestBody: {content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}
      responses: *pet
    delete: {responses: &none {"204": {description: Done}}}
  /orders:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Order"}}}}
      responses: &order {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Order"}}}}}
  /orders/{id}:
    parameters: *id
    get: {responses: *order}
    delete: {responses: *none}
  /{pet_slug}/toys:
    parameters: [&slug {name: pet_slug, in: path, required: true, schema: {type: string}}]
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Toy"}}}}
      responses: &toy {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Toy"}}}}}
  /{pet_slug}/toys/{id}:
    parameters: [*slug, {name: id, in: path, required: true, schema: {type: integer}}]
    get: {responses: *toy}
    delete: {responses: *none}
  /collars:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {id: {type: integer}, name: {type: string}}}}}}
      responses: &collar {"200": {description: Done, content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}}
  /collars/{id}:
    parameters: *id
    get: {responses: *collar}
    delete: {responses: *none}
components:
  schemas:
    NewPet:
      type: object
      required: [name, age, breed, expiresOn, password]
      properties:
        name: {type: string, example: doggie}
        age: {type: integer}
        breed: {type: string, description: Gets or sets the breed of the pet.}
        expiresOn: {type: string, format: date}
        password: {type: string, format: password}
    Pet:
      description: Represents a pet.
      type: object
      properties:
        id: {type: integer}
        slug: {type: string}
        status: {type: string, description: Filter pets by status}
        name: {type: string}
        age: {type: integer}
        breed: {type: string}
        expiresOn: {type: string, format: date}
    Order:
      type: object
      properties:
        id: {type: integer, readOnly: true, example: 10}
        petId: {type: integer}
        quantity: {type: integer, example: 7}
        complete: {type: boolean}
    Toy:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
