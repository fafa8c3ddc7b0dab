openapi: 3.0.3
info: {title: Yard, version: "1"}
paths:
  /tapes/{sid}:
    parameters: [{name: sid, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Tape"}}}}}
    post:
      summary: Update a tape
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Tape"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /permits:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {phone: {type: string}}}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {type: object, properties: {phone: {type: string}, challenge: {type: string}}}}}}}
  /permits/{sid}:
    parameters: [{name: sid, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Permit"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /sites/{site_id}/kiln:
    parameters: [{name: site_id, in: path, required: true, schema: {type: string}}]
    post:
      summary: Create a kiln
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
  /kiln/{kiln_id}:
    parameters: [{name: kiln_id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
    put:
      summary: Edit a kiln
      description: For a shelf without an id, the server will create a new shelf.
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Kiln"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /glazes:
    post:
      summary: Create a glaze
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Glaze"}}}}}
  /glazes/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      summary: Get a glaze
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Glaze"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /coatings:
    post:
      summary: Create a glaze
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Glaze"}}}}}
  /coatings/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      summary: Get a glaze
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Glaze"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /tills:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewTill"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Till"}}}}}
  /tills/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Till"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /shops/{shop_id}/tills:
    parameters: [{name: shop_id, in: path, required: true, schema: {type: string}}]
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Till"}}}}}
  /shops/{shop_id}/tills/{id}:
    parameters: [{name: shop_id, in: path, required: true, schema: {type: string}}, {name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Till"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /hooks:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Hook"}}}}}
  /hooks/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Hook"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /shops/{shop_id}/hooks:
    parameters: [{name: shop_id, in: path, required: true, schema: {type: string}}]
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Hook"}}}}}
  /shops/{shop_id}/hooks/{id}:
    parameters: [{name: shop_id, in: path, required: true, schema: {type: string}}, {name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Hook"}}}}}
    delete:
      responses: {"204": {description: Done}}
components:
  schemas:
    New:
      type: object
      required: [name]
      properties:
        name: {type: string}
    Tape:
      type: object
      properties:
        sid: {type: string}
        name: {type: string}
    Permit:
      type: object
      properties:
        sid: {type: string}
        phone: {type: string}
    Kiln:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
    Glaze:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
    Hook:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
    NewTill:
      type: object
      required: [name, shop_id]
      properties:
        name: {type: string}
        shop_id: {type: string}
    Till:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        shop_id: {type: string}
