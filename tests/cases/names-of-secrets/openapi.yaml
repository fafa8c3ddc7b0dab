openapi: 3.1.0
info: {title: Garden, version: "1.0"}
servers: [{url: https://garden.example}]
paths:
  /beds:
    post:
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"201": {description: Made., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
  /beds/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Found., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    patch:
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}
      responses: {"200": {description: Changed., content: {application/json: {schema: {$ref: "#/components/schemas/Bed"}}}}}
    delete:
      responses: {"204": {description: Gone.}}
components:
  schemas:
    Bed:
      type: object
      properties:
        id: {type: string, readOnly: true}
        password1: {type: string}
        password_confirmation: {type: string}
        private_key_pem: {type: string}
        private_key_base64: {type: string}
        secret_value: {type: string}
        admin_pwd: {type: string}
        psk: {type: string}
        bindpassword: {type: string}
        secret_access_key: {type: string}
        password_policy: {type: string}
        secret_name: {type: string}
        token_url: {type: string}
        compass: {type: string}
        commit_hash: {type: string}
        smtp_pass: {type: string}
        client_secret: {type: object, properties: {value: {type: string}}}
