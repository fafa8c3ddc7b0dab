openapi: 3.0.3
info: {title: Garden, version: "1.0"}
paths:
  /beds/{bed}:
    parameters: [{name: bed, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"204": {description: Done.}}
    patch:
      requestBody: {content: {application/merge-patch+json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"204": {description: Done.}}
  /beds/{bed}/helpers/{helper}:
    parameters: [{name: bed, in: path, required: true, schema: {type: string}}, {name: helper, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"204": {description: Done.}}
    put:
      parameters: [{name: role, in: query, required: true, schema: {type: string}}]
      responses: {"202": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Job"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /jobs/{job}:
    parameters: [{name: job, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Job"}}}}}
components:
  schemas:
    Bed:
      type: object
      properties:
        labels: {type: object, additionalProperties: {type: string}}
        taps:
          type: object
          additionalProperties:
            type: object
            properties:
              litres: {type: integer, nullable: true}
              state: {type: string, readOnly: true}
    Job: {type: object, properties: {job: {type: string}, state: {type: string}}}
