openapi: 3.0.3
info: {title: Depot API, version: "1"}
paths:
  /regions/{region}/sites/{site_slug}/crates:
    post:
      requestBody: &crate {content: {application/json: {schema: {$ref: "#/components/schemas/Crate"}}}}
      responses: {"201": &a_crate {description: A crate., content: {application/json: {schema: {$ref: "#/components/schemas/Crate"}}}}}
  /regions/{region}/sites/{site_slug}/crates/{id}:
    get: {responses: {"200": *a_crate}}
    put: {requestBody: *crate, responses: {"200": *a_crate}}
    delete: &delete {responses: {"204": {description: Gone.}}}
  /zones/{zone}/robots:
    post:
      requestBody: &robot {content: {application/json: {schema: {$ref: "#/components/schemas/Robot"}}}}
      responses: {"201": &a_robot {description: A robot., content: {application/json: {schema: {$ref: "#/components/schemas/Robot"}}}}}
  /zones/{zone}/robots/{name}:
    get: {tags: [v1], responses: {"200": *a_robot}}
    patch: {requestBody: *robot, responses: {"200": *a_robot}}
    delete: *delete
  /doors:
    post:
      requestBody: &door {content: {application/json: {schema: {$ref: "#/components/schemas/Door"}}}}
      responses: {"201": &a_door {description: A door., content: {application/json: {schema: {$ref: "#/components/schemas/Door"}}}}}
  /doors/{id}:
    get: {responses: {"200": *a_door}}
    patch: {requestBody: *door, responses: {"200": *a_door}}
    delete: *delete
components:
  schemas:
    Crate:
      type: object
      required: [label]
      properties:
        id: {type: integer, readOnly: true}
        label: {type: string}
        tags: {type: array, items: {type: string}}
        shelfLife: {type: string, format: duration}
        finish: {type: string, enum: [raw, painted]}
        weight: {type: integer}
        manifest: {type: object}
        seal: {type: string}
        remark: {type: string, description: A note that the driver reads before unloading.}
        internalCode: {type: string}
        cooling: {type: object, properties: {target: {type: number}, fan: {type: boolean}}}
        straps: {type: array, items: {type: object, required: [length], properties: {length: {type: integer}, colour: {type: string}}}}
    Robot:
      type: object
      properties:
        metadata: {type: object, properties: {name: {type: string}, zone: {type: string}, revision: {type: string}}}
        speed: {type: integer}
    Door:
      type: object
      properties:
        id: {type: string, readOnly: true}
        code: {type: string}
        title: {type: string}
        width: {type: integer}
        lock: {type: object, properties: {pin: {type: string}, tries: {type: integer}}}
