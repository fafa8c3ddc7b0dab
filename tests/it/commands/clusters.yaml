openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /clusters:
    post:
      requestBody:
        content:
          application/json:
            schema: &cluster
              description: Clusters reach their end of life in May. See `GET /plans`.
              required: [name, engine]
              properties:
                id: {type: string, readOnly: true}
                name: {type: string, example: backend, description: Unique in the account.}
                engine: {type: string, enum: [redis, pg, kafka], example: redis, description: What it runs.}
                engineVersion: {type: string, example: "7", description: A version of the engine.}
                eviction: {type: string, example: lru, description: Only for Redis.}
                password: {type: string, format: password, description: For the first user.}
                seal: {type: string, readOnly: true, description: "The seal. You must store it safely. To avoid a lockout, never share it."}
                rules: {type: array, description: Who may connect., items: {properties: {port: {type: integer}, source: {type: string}}}}
            example: {name: orders, engine: pg, engineVersion: "16", password: hunter2, rules: [{port: 5432}, {source: office}]}
      responses: {"201": &cluster_body {description: It., content: {application/json: {schema: *cluster}}}}
  /clusters/{id}:
    get: {responses: {"200": *cluster_body}}
    delete: &delete {responses: {"204": {description: Deleted.}}}
  /clusters/{cluster_id}/kafka_topics:
    post:
      requestBody: &topic
        description: It.
        content:
          application/json:
            schema:
              required: [retention]
              properties:
                id: {type: string, readOnly: true}
                retention: {type: string}
                owner: {description: Who is paged., properties: {id: {type: string}, type: {type: string}, url: {type: string}}}
                limits: {description: Base of all models., type: object, minProperties: 1, maxProperties: 1}
                codec: {description: Base of all models., type: string}
                layout: {description: Base of all models., type: string}
            example: {retention: string, codec: zstd}
      responses: {"201": *topic}
  /clusters/{cluster_id}/kafka_topics/{id}:
    get: {summary: Get an existing topic, responses: {"200": *topic}}
    delete: *delete
