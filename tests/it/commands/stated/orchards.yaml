# An API in which the objects of a list have requests of their own, in several styles.
openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /orchards:
    post:
      requestBody: &new {content: {application/json: {schema: {type: object, required: [name], properties: {name: &text {type: string}}}}}}
      responses:
        "201": &orchard
          description: The orchard.
          content: {application/json: {schema: {type: object, properties: {id: *text, name: *text}}}}
  /orchards/{id}:
    parameters: [&id {name: id, in: path, required: true, schema: *text}]
    get: {responses: {"200": *orchard}}
    put: {requestBody: *new, responses: {"200": *orchard}}
    delete: {responses: &done {"204": {description: Done.}}}
  /orchards/{id}/trees:
    parameters: [*id]
    get:
      responses:
        "200":
          description: The trees.
          content:
            application/json:
              schema: {type: array, items: {type: object, properties: {id: *text, label: *text, height: &number {type: integer}}}}
    post:
      requestBody: &tree
        content: {application/json: {schema: {type: object, required: [label, height], properties: {label: *text, height: *number}}}}
      responses: *done
  /orchards/{id}/trees/{tree_id}:
    parameters: [*id, {name: tree_id, in: path, required: true, schema: *text}]
    put: {requestBody: *tree, responses: *done}
    delete: {responses: *done}
  /trees/{id}:
    parameters: [*id]
    patch:
      requestBody: {content: {application/json: {schema: {type: object, properties: {height: *number}}}}}
      responses: *done
  /trees/fell:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [tree_id], properties: {tree_id: *text}}}}}
      responses: *done
