openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /racks:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Rack"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/RackRequest"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Rack"}}}}}
  /racks/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Rack"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/RackRequest"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Rack"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /sheds:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Shed"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
  /sheds/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /keepers:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Keeper"}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Keeper"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Keeper"}}}}}
  /keepers/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Keeper"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Keeper"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Keeper"}}}}}
    delete:
      responses: {"204": {description: Done.}}
components:
  schemas:
    Keeper:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
    Shed:
      type: object
      required: [name]
      properties:
        id: {type: integer, readOnly: true}
        name: {type: string}
        self: {type: string}
        created_by: {type: string}
        last_modified_date_time: {type: string}
        filter: {type: object, properties: {created_by: {type: string}}}
        creation: {type: object, properties: {mode: {type: string}}}
        keeper: {type: object, required: [id], properties: {id: {type: integer}, summary: {type: string}, html_url: {type: string}}}
        rack: {type: object, properties: {id: {type: integer}, name: {type: string}}}
    Brief:
      type: object
      properties:
        id: {type: integer, readOnly: true}
        url: {type: string, readOnly: true}
        name: {type: string}
    BriefShedRequest: {type: object, required: [name], properties: {name: {type: string}}}
    RackRequest:
      type: object
      required: [name, shed]
      properties:
        name: {type: string}
        shed: {oneOf: [{type: integer}, {$ref: "#/components/schemas/BriefShedRequest"}]}
        keepers: {type: array, items: {type: integer}}
        frame: {oneOf: [{$ref: "#/components/schemas/CreateSteelFrameRequest"}, {$ref: "#/components/schemas/CreateWoodFrameRequest"}]}
    CreateSteelFrameRequest: {type: object, required: [gauge], properties: {gauge: {type: integer}}}
    CreateWoodFrameRequest: {type: object, required: [timber], properties: {timber: {type: string}}}
    Rack:
      type: object
      properties:
        id: {type: integer}
        url: {type: string}
        download_url: {type: string}
        keepers_url: {type: string}
        name: {type: string}
        shed: {$ref: "#/components/schemas/Brief"}
        keepers: {type: array, items: {$ref: "#/components/schemas/Brief"}}
