# A resource without an update, whose key only the pairing search finds.
openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /firings:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewFiring"}}}}
      responses: &read {"200": {description: OK, content: {application/json: {schema: {type: object, properties: {data: {$ref: "#/components/schemas/Firing"}}}}}}}
  /firings/{job}:
    parameters: [{name: job, in: path, required: true, schema: {type: integer}}]
    get: {responses: *read}
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    NewFiring:
      type: object
      required: [command]
      properties: {name: {type: string}, command: {type: string}, cone: {type: integer, default: 6}}
    Firing:
      type: object
      properties:
        id: {type: string}
        type: {type: string, enum: [firings]}
        attributes: {type: object, properties: {name: {type: string}, command: {type: string}, cone: {type: integer}}}
