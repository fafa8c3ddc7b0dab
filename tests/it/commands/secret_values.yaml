# Each value of a secret has `hush` or `7744`. Those of `m_*`, `r_*` and `w_*` are hidden only by the mapping.
openapi: 3.1.0
info: {title: Vaults, version: "1"}
paths:
  /safes:
    get:
      responses:
        "200": {description: All, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Safe"}}}}}
    post:
      requestBody: &body {content: {application/json: {schema: {$ref: "#/components/schemas/Safe"}}}}
      responses:
        "201": &safe {description: One, content: {application/json: {schema: {$ref: "#/components/schemas/Safe"}}}}
  /safes/{id}:
    parameters: &id [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": *safe}}
    put: {requestBody: *body, responses: {"200": *safe}}
    delete: {responses: {"204": {description: Gone}}}
  /safes/{id}/open:
    parameters: *id
    post:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [password]
              properties:
                password: {type: string, format: password, example: hush-action-example}
                token: {type: string, format: password, default: hush-action-default}
                secret: {type: string, format: password, const: hush-action-const}
      responses: {"204": {description: Open}}
components:
  schemas:
    Safe:
      type: object
      required: [name, a_example, m_const, m_example, login, m_login]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        lock: {type: string, enum: [plain-constant]}
        a_enum: {type: string, format: password, enum: [hush-a-enum]}
        a_default: {type: string, format: password, default: hush-a-default}
        a_example: {type: string, format: password, example: hush-a-example}
        a_two: {type: string, format: password, enum: [first-choice, second-choice]}
        a_list: {type: array, x-sensitive: true, items: {type: string, enum: [hush-a-list]}}
        a_number: {type: integer, x-sensitive: true, default: 774411}
        a_number_const: {type: integer, x-sensitive: true, const: 774412}
        a_unread: {type: string, writeOnly: true, default: hush-a-unread}
        a_output: {type: string, readOnly: true, format: password, const: hush-a-output}
        client_secret: {type: string, default: hush-named-default, example: hush-named-example}
        m_const: {type: string, const: hush-m-const}
        m_enum: {type: string, enum: [hush-m-enum]}
        m_default: {type: string, default: hush-m-default}
        m_server: {type: string, default: hush-m-server}
        m_example: {type: string, example: hush-m-example}
        r_default: {type: string, default: hush-r-default}
        w_default: {type: string, default: hush-w-default, example: hush-w-example}
        w_enum: {type: string, enum: [hush-w-enum]}
        login:
          type: object
          x-sensitive: true
          required: [user, realm]
          properties:
            user: {type: string, example: hush-in-example}
            realm: {type: string, enum: [hush-in-enum]}
            word: {type: string, default: hush-in-default}
        m_login:
          type: object
          required: [user, realm]
          properties:
            user: {type: string, example: hush-min-example}
            realm: {type: string, enum: [hush-min-enum]}
            word: {type: string, default: hush-min-default}
