openapi: 3.0.3
info: {title: Club, version: "1"}
servers: [{url: "https://club.example.com"}]
paths:
  /teams:
    post: &write_team
      requestBody:
        content: &team {application/json: {schema: {$ref: "#/components/schemas/Team"}}}
      responses: {"200": {description: ok, content: *team}}
    get:
      responses:
        "200":
          description: ok
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Team"}}}}
  /teams/{team_id}:
    parameters:
      - {name: team_id, in: path, required: true, schema: {type: string}}
    get: {responses: {"200": {description: ok, content: *team}}}
    put: *write_team
    delete: {responses: {"204": {description: gone}}}
  /teams/{team_id}/members:
    parameters:
      - {name: team_id, in: path, required: true, schema: {type: string}}
    post: &write_member
      requestBody:
        content: &member {application/json: {schema: {$ref: "#/components/schemas/Member"}}}
      responses: {"200": {description: ok, content: *member}}
    get:
      responses:
        "200":
          description: ok
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Member"}}}}
  /teams/{team_id}/members/{member_id}:
    parameters:
      - {name: team_id, in: path, required: true, schema: {type: string}}
      - {name: member_id, in: path, required: true, schema: {type: string}}
    get: {responses: {"200": {description: ok, content: *member}}}
    patch:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                name: {type: string}
                password: {type: string, format: password, writeOnly: true}
                pin: {type: string, format: password}
                invited_by: {type: string, writeOnly: true}
      responses: {"200": {description: ok, content: *member}}
    delete: {responses: {"204": {description: gone}}}
  /regions/{region}/halls:
    parameters:
      - {name: region, in: path, required: true, schema: {type: string}}
    post: &write_hall
      requestBody:
        content: &hall {application/json: {schema: {$ref: "#/components/schemas/Hall"}}}
      responses: {"200": {description: ok, content: *hall}}
    get:
      parameters: [{name: page, in: query, schema: {type: integer, default: 1}}]
      responses:
        "200":
          description: ok
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Hall"}}}}
  /regions/{region}/halls/{hall_id}:
    parameters:
      - {name: region, in: path, required: true, schema: {type: string}}
      - {name: hall_id, in: path, required: true, schema: {type: string}}
    get: {responses: {"200": {description: ok, content: *hall}}}
    put: *write_hall
    delete: {responses: {"204": {description: gone}}}
  /notes:
    post: &write_note
      requestBody:
        content: &note {application/json: {schema: {$ref: "#/components/schemas/Note"}}}
      responses: {"200": {description: ok, content: *note}}
  /notes/{note_id}:
    parameters:
      - {name: note_id, in: path, required: true, schema: {type: string}}
    get: {responses: {"200": {description: ok, content: *note}}}
    put: *write_note
    delete: {responses: {"204": {description: gone}}}
  /teams/{team_id}/settings:
    parameters:
      - {name: team_id, in: path, required: true, schema: {type: string}}
    put:
      requestBody:
        content: &settings
          application/json: {schema: {type: object, properties: {open: {type: boolean}}}}
      responses: {"200": {description: ok, content: *settings}}
    get: {responses: {"200": {description: ok, content: *settings}}}
components:
  schemas:
    Team:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        size: {type: integer}
        level: {type: string, enum: [low, high]}
        labels: {type: object, additionalProperties: {type: string}}
        extra: {}
        seats:
          type: array
          items: {type: object, properties: {row: {type: number}, remark: {type: string}}}
    Member:
      type: object
      required: [name, password, pin, invited_by]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        password: {type: string, format: password, writeOnly: true}
        pin: {type: string, format: password}
        invited_by: {type: string, writeOnly: true}
    Hall: &named
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
    Note: *named
