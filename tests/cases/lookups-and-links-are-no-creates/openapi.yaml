openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /boards:
    post:
      summary: Look up a board by name
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
  /boards/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /fields:
    post:
      summary: Returns the field with the given name
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
  /fields/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /labels:
    post:
      summary: Labels
      description: Searches for a label by name.
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
  /labels/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /epics:
    post:
      summary: Archive an epic
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
  /epics/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /desks:
    post:
      summary: Desks
      description: Returns the desk.
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
  /desks/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /groups/{groupId}/users:
    post:
      summary: Add an existing user to a group
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
  /users/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /teams/{teamId}/notes:
    post:
      summary: Add a note to an existing team
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
  /notes/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {$ref: "#/components/schemas/Item"}}}}}
    delete:
      responses: {"204": {description: Done.}}
components:
  schemas:
    Item:
      type: object
      required: [name]
      properties: {id: {type: string, readOnly: true}, name: {type: string}}
