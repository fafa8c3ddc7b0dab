# An API in which the mock cannot guess where a value comes back, or which state is ready.
openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /mills:
    post:
      requestBody: &new {content: {application/json: {schema: {$ref: "#/components/schemas/NewMill"}}}}
      responses:
        "201":
          description: The mill.
          headers: {Work: {schema: {type: string}}}
          content: &mill {application/json: {schema: {$ref: "#/components/schemas/Mill"}}}
  /mills/{id}:
    parameters: [&id {name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: The mill., content: *mill}}
    put: {requestBody: *new, responses: {"200": {description: The mill., content: *mill}}}
    delete: {responses: &done {"204": {description: Done.}}}
  /mills/{id}/enrol:
    parameters: [*id]
    post:
      requestBody: &worker
        content: {application/json: {schema: {type: object, required: [who], properties: {who: {type: string}}}}}
      responses: *done
  /mills/{id}/dismiss:
    parameters: [*id]
    post: {requestBody: *worker, responses: *done}
  /mills/{id}/staff:
    parameters: [*id]
    get:
      responses:
        "200":
          description: The workers.
          content: {application/json: {schema: {type: array, items: {type: object, properties: {login: {type: string}}}}}}
  /mills/{id}/paint:
    parameters: [*id]
    post:
      requestBody: &look {content: {application/json: {schema: {type: object, properties: {colour: {type: string}}}}}}
      responses: *done
  /mills/{id}/look:
    parameters: [*id]
    get:
      responses: {"200": {<<: *look, description: The look.}}
  /chores/{chore}:
    get:
      parameters: [{name: chore, in: path, required: true, schema: {type: string}}]
      responses:
        "200":
          description: The chore.
          content: {application/json: {schema: {type: object, properties: {stage: {type: string, enum: [afoot, over]}}}}}
  /pumps:
    post: {requestBody: *look, responses: {"201": {<<: *look, description: The pump.}}}
  /pumps/{id}:
    parameters: [*id]
    delete: {responses: *done}
  /entry:
    post:
      requestBody:
        content: {application/json: {schema: {type: object, properties: {username: {type: string}, password: {type: string}}}}}
      responses:
        "200":
          description: The session.
          content: {application/json: {schema: {type: object, properties: {pass: {type: string}}}}}
components:
  schemas:
    NewMill:
      type: object
      required: [name, sails]
      properties:
        name: {type: string}
        sails: {type: integer}
        turning: {type: boolean}
        grain: {type: string}
    Mill:
      type: object
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        rigging: {type: object, readOnly: true, properties: {count: {type: integer}}}
        brake: {type: string, readOnly: true, enum: [applied, released]}
        phase: {type: string, readOnly: true, enum: [raised, milling, razed]}
        chore: {type: string, readOnly: true}
