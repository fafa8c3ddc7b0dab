openapi: 3.0.3
info: {title: Docks, version: "1"}
paths:
  /ports/{port}/cranes:
    parameters:
      - &port {name: port, in: path, required: true, schema: {type: string, pattern: "^port-[a-z]{4}$"}}
    post:
      requestBody:
        content: &new {application/json: {schema: {$ref: "#/components/schemas/NewCrane"}}}
      responses:
        "202":
          description: Accepted.
          content:
            application/json:
              schema:
                type: object
                properties:
                  crane: {$ref: "#/components/schemas/Crane"}
                  status_url: {type: string, format: uri}
                  job:
                    type: object
                    properties:
                      id: {type: string}
                      href: {type: string, pattern: "^/jobs/"}
  /ports/{port}/cranes/{crane}:
    parameters:
      - *port
      - {name: crane, in: path, required: true, schema: {type: string, maxLength: 8}}
    get:
      responses: &crane
        "200":
          description: The crane.
          content:
            application/json:
              schema:
                type: object
                properties:
                  crane: {$ref: "#/components/schemas/Crane"}
                  usage:
                    type: object
                    required: [lifts]
                    properties: {lifts: {type: integer}}
    put:
      parameters:
        - {name: If-Match, in: header, required: true, schema: {type: string, pattern: '^W/"[0-9]+"$'}}
      requestBody: {content: *new}
      responses: *crane
    delete:
      responses: {"204": {description: Deleted.}}
  /jobs/{job_id}:
    get:
      parameters: [{name: job_id, in: path, required: true, schema: {type: integer}}]
      responses:
        "200":
          description: The job.
          content:
            application/json:
              schema:
                type: object
                properties:
                  id: {type: integer}
                  status: {type: string, enum: [queued, succeeded, failed]}
components:
  schemas:
    NewCrane:
      type: object
      required: [name]
      properties:
        name: {type: string}
        reach: {type: integer, default: 30}
    Crane:
      type: object
      required: [id, name, reach]
      properties:
        id: {type: string, format: uuid}
        etag: {type: string}
        name: {type: string}
        reach: {type: integer}
        inspection:
          type: object
          required: [passed]
          properties: {passed: {type: boolean}}
