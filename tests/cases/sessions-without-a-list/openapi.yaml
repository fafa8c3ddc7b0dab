openapi: 3.1.0
info: {title: Town, version: "1.0"}
paths:
  /sessions:
    post:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: {type: string}, token: {type: string}}}}}}}
  /lamps/{lampId}/tokens:
    post:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {token: {type: string}, expires_at: {type: string}}}}}}}
  /lamps/{lampId}/rotate-token:
    post:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {token: {type: string}, expires_at: {type: string}}}}}}}
  /credentials:
    post:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {password: {type: string}}}}}}}
  /tickets:
    post:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: {type: string}, expires_at: {type: string}}}}}}}
  /sessions/{sessionId}:
    delete:
      responses: {"204": {description: Done.}}
