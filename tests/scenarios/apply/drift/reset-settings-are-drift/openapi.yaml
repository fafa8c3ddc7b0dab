openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /storage:
    get:
      responses: &settings
        "200":
          description: The settings
          content: {application/json: {schema: {type: object, properties: {bucket: {type: string, nullable: true}}}}}
    put:
      requestBody:
        content: {application/json: {schema: {type: object, required: [bucket], properties: {bucket: {type: string}}}}}
      responses: *settings
    delete: {responses: {"204": {description: Reset}}}
