openapi: 3.0.3
info: {title: Apiary, version: "1"}
paths:
  /hives:
    post:
      requestBody: {$ref: "#/components/requestBodies/Hive"}
      responses: {"201": {$ref: "#/components/responses/Hive"}}
  /hives/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {$ref: "#/components/responses/Hive"}}
    put:
      requestBody: {$ref: "#/components/requestBodies/Hive"}
      responses: {"200": {$ref: "#/components/responses/Hive"}}
    delete:
      responses: {"204": {description: Deleted}}
  /smokers:
    post:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                smoker: {$ref: "#/components/schemas/Smoker"}
                bellows: {type: array, items: {type: object, properties: {size: {type: integer}}}}
      responses:
        "201":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [smoker, bellows]
                properties:
                  smoker: {$ref: "#/components/schemas/Smoker"}
                  bellows: {type: array, items: {type: object, properties: {id: {type: string}, size: {type: integer}}}}
  /smokers/{smoker_id}:
    parameters: [{name: smoker_id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {$ref: "#/components/responses/Smoker"}}
    patch:
      requestBody: {$ref: "#/components/requestBodies/Smoker"}
      responses: {"200": {$ref: "#/components/responses/Smoker"}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  requestBodies:
    Hive: {content: {application/json: {schema: {$ref: "#/components/schemas/Hive"}}}}
    Smoker:
      content:
        application/json:
          schema: {type: object, required: [smoker], properties: {smoker: {$ref: "#/components/schemas/Smoker"}}}
  responses:
    Hive: {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Hive"}}}}
    Smoker:
      description: OK
      content:
        application/json:
          schema:
            type: object
            required: [smoker, shelf]
            properties:
              smoker: {$ref: "#/components/schemas/Smoker"}
              shelf: {type: object, properties: {row: {type: integer}}}
  schemas:
    Hive:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        access: {type: string}
        frames: {type: integer}
        labels: {type: object, additionalProperties: {type: string}}
        notes: {type: object, additionalProperties: {type: string}}
    Smoker:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        fuel: {type: string}
