openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /roles:
    post:
      requestBody: &role {description: A role, content: {application/json: {schema: {$ref: "#/components/schemas/Role"}}}}
      responses: {"201": *role}
  /roles/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": *role}}
    put: {requestBody: *role, responses: {"200": *role}}
    delete: {responses: {"204": {description: Deleted}}}
components:
  schemas:
    Role:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        token_policies: {type: array, items: {type: string}}
        policies: {type: array, items: {type: string}, deprecated: true, description: Use "token_policies" instead.}
        # An ordinary word, and a sibling of another type.
        title: {type: string, deprecated: true, description: The name that earlier versions showed.}
        strict: {type: boolean, deprecated: true, description: Ignored unless `token_policies` is set.}
