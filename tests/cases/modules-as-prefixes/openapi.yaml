openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /grounds/hedges:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Hedge"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Hedge"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Hedge"}}}}}
  /grounds/hedges/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Hedge"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Hedge"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Hedge"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /grounds/fountains:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Fountain"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Fountain"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Fountain"}}}}}
  /grounds/fountains/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Fountain"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Fountain"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Fountain"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /grounds/pumps:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Pump"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
  /grounds/pumps/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /cellar/pumps:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Pump"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
  /cellar/pumps/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Pump"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /cellar/barrels:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Barrel"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Barrel"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Barrel"}}}}}
  /cellar/barrels/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Barrel"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Barrel"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Barrel"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /loans/ladders:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/LadderLoan"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/LadderLoan"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/LadderLoan"}}}}}
  /loans/ladders/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/LadderLoan"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/LadderLoan"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/LadderLoan"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /loans/mowers:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/MowerLoan"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/MowerLoan"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/MowerLoan"}}}}}
  /loans/mowers/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/MowerLoan"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/MowerLoan"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/MowerLoan"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /loans/spades:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/SpadeLoan"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/SpadeLoan"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/SpadeLoan"}}}}}
  /loans/spades/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/SpadeLoan"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/SpadeLoan"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/SpadeLoan"}}}}}
    delete:
      responses: {"204": {description: Done.}}
components:
  schemas:
    Hedge:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Fountain:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Pump:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Barrel:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    LadderLoan:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    MowerLoan:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    SpadeLoan:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
