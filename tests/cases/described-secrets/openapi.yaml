openapi: 3.0.3
info: {title: Yard, version: "1"}
paths:
  /relays:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Relay"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Relay"}}}}}
  /relays/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Relay"}}}}}
    delete:
      responses: {"204": {description: Done}}
  /halls:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/New"}}}}
      responses: {"201": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Hall"}}}}}
  /halls/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Hall"}}}}}
    delete:
      responses: {"204": {description: Done}}
components:
  schemas:
    New:
      type: object
      required: [name, door, pem, lock]
      properties:
        name: {type: string}
        door: {type: string}
        pem: {type: string, example: "<REDACTED>"}
        lock: {type: string, description: "The name of the stored password."}
    Hall:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        door: {type: string, description: "The password of the door."}
        lock: {type: string, description: "The password to look up."}
    Relay:
      type: object
      required: [cvv, db_pass, priv_key, md5, header, database, prompt, boarding_pass, signing_key, email, d, endpoint, hall_id, secret_id, jwk]
      properties:
        id: {type: string, readOnly: true}
        cvv: {type: string}
        db_pass: {type: string}
        priv_key: {type: string}
        md5: {type: string, description: "The plaintext peering password."}
        header: {type: string, description: "Its value. This secret is sent with each request."}
        database: {type: string, example: "postgres://ann:example@db.example/shop"}
        prompt: {type: string, description: "The label above the password field."}
        boarding_pass: {type: string}
        signing_key: {type: string, description: "The id of the key that signs."}
        email: {type: string, description: "The address. This data requires a bearer token."}
        d: {type: string}
        endpoint: {type: string, example: "https://db.example:8443/a@b"}
        hall_id: {type: string, writeOnly: true}
        secret_id: {type: string, writeOnly: true}
        jwk: {type: object, required: [kty, e, d], properties: {kty: {type: string}, e: {type: string}, d: {type: string}}}
