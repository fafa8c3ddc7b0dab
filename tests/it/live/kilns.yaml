openapi: 3.0.3
info: {title: Pottery, version: "1"}
paths:
  /kilns/enrol:
    post:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [batch]
              properties:
                batch:
                  type: array
                  items:
                    type: object
                    required: [title]
                    properties:
                      title: {type: string}
                      note: &note {type: string}
                      password: {type: string}
                      fuel: &fuel {type: string, enum: [wood, gas, coal]}
      responses: &done {"200": {description: Done}}
  /kilns/inspect:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [ref], properties: {ref: {type: integer}}}}}}
      responses: *done
  /kilns/amend:
    post:
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [kiln], properties: {kiln: {type: integer}, note: *note, fuel: *fuel}}
      responses: *done
  /kilns/discard:
    post:
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [kilns], properties: {kilns: {type: array, items: {type: integer}}}}
      responses: *done
  /kilns/fire:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [kiln], properties: {kiln: {type: integer}}}}}}
      responses: *done
