openapi: 3.0.3
info: {title: Farm, version: "1"}
paths:
  /barns:
    get: &list
      responses:
        "200":
          description: All of them.
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Named"}}}}
    post: &write
      requestBody:
        content: &one {application/json: {schema: {$ref: "#/components/schemas/Named"}}}
      responses: &found
        "200": {description: The object., content: *one}
  /barns/{barn_id}:
    parameters:
      - &barn {name: barn_id, in: path, required: true, schema: {type: string}}
    get: {responses: *found}
    put: *write
    delete: &delete {responses: {"204": {description: Deleted.}}}
  /barns/{barn_id}/cows:
    parameters: [*barn]
    get: *list
    post: *write
  /barns/{barn_id}/cows/{cow_id}:
    parameters: [*barn, {name: cow_id, in: path, required: true, schema: {type: string}}]
    get: {responses: *found}
    delete: *delete
components:
  schemas:
    Named:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string, maxLength: 20}
