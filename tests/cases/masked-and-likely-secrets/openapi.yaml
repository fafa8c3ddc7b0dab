openapi: 3.1.0
info: {title: Desk, version: "1"}
paths:
  /lamps:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewLamp"}}}}
      responses: {"201": {description: One., content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}}}
  /lamps/{id}:
    get:
      responses: {"200": {description: One., content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewLamp"}}}}
      responses: {"200": {description: One., content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}}}
    delete:
      responses: {"204": {description: Gone.}}
components:
  schemas:
    NewLamp:
      type: object
      required: [pass_code]
      properties:
        pass_code: {type: string, format: password, example: "********"}
        dsn: {type: [string, "null"], example: "<redacted>"}
        primary_key: {type: string, readOnly: true}
        secondary_key: {type: string, readOnly: true}
        relay_primary_key: {type: string, readOnly: true}
        sas_url: {type: string, readOnly: true}
        routing_key: {type: [string, "null"]}
        tokens: {type: [array, "null"], items: {type: string}}
        token_kind: {type: [string, "null"], enum: [a, b]}
        max_tokens: {type: [integer, "null"]}
        note: {type: [string, "null"], description: Is sensitive to light. Keep it secret.}
        pin: {type: [string, "null"]}
        cookie: {type: [string, "null"]}
        hook: {type: [string, "null"], description: Secret used for signing.}
        hook_id: {type: [string, "null"], description: The secret to use.}
        boot_size: {type: integer, writeOnly: true}
        groups: {type: array, writeOnly: true, items: {type: string}}
        script: {type: string, writeOnly: true}
    Lamp:
      allOf:
        - {$ref: "#/components/schemas/NewLamp"}
        - type: object
          properties:
            id: {type: string, readOnly: true}
