openapi: 3.0.3
info: {title: Club, version: "1"}
paths:
  /teams:
    post:
      requestBody: &team
        description: A team.
        content:
          application/json:
            schema:
              type: object
              required: [team_member_id]
              properties: {id: {type: string, readOnly: true}, team_member_id: {type: string}}
      responses: {"201": *team}
  /teams/{id}:
    get: {responses: {"200": *team}}
    delete: {responses: {"204": {description: Deleted.}}}
  /teams/{teamId}/members:
    post:
      requestBody: &member
        description: A member.
        content:
          application/json:
            schema:
              type: object
              properties: {id: {type: string, readOnly: true}, nickname: {type: string, example: Ada}}
      responses: {"201": *member}
  /teams/{teamId}/members/{id}:
    get: {responses: {"200": *member}}
    delete: {responses: {"204": {description: Deleted.}}}
