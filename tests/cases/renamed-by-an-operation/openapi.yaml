openapi: 3.0.3
info: {title: Garden, version: "1"}
paths:
  /sheds:
    parameters: [{name: plot, in: query, schema: {type: string}}]
    post: &write
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Shed"}}}}
      responses:
        "200":
          description: Done.
          content:
            application/json:
              schema:
                properties: &report {type: {type: string}, status: {type: string}, status_code: {type: integer}}
  /sheds/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
      - {name: plot, in: query, schema: {type: string}}
    get:
      responses:
        "200":
          description: The shed.
          content:
            application/json:
              schema:
                properties: {<<: *report, metadata: {$ref: "#/components/schemas/Shed"}}
    put:
      <<: *write
      requestBody: {content: {application/json: {schema: {properties: {type: {type: string}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {properties: {name: {type: string}}}}}}
      responses:
        "202":
          description: It is being renamed.
          content: {application/json: {schema: {properties: {operation: {type: string}}}}}
    delete:
      responses: {"204": {description: Gone.}}
components:
  schemas:
    Shed:
      required: [name]
      properties:
        name: {type: string}
        type: {type: string}
        kit: {type: object, writeOnly: true, properties: {maker: {type: string}}}
