# A sound API. Each fault changes it, and has exactly the finding `id` with the line `repair`.
document:
  openapi: 3.0.3
  info: {title: Acme, version: "1"}
  paths:
    /kilns:
      post:
        requestBody: &body {content: {application/json: {schema: &kiln {$ref: "#/components/schemas/Kiln"}}}}
        responses: {"201": &found {description: Done, content: {application/json: {schema: *kiln}}}}
    /kilns/{id}:
      parameters: [{name: id, in: path, required: true, schema: &text {type: string}}]
      get: {responses: {"200": *found}}
      put: {requestBody: *body, responses: {"200": *found}}
      delete: {responses: {"204": {description: Gone}}}
  components:
    schemas:
      Kiln:
        type: object
        required: [name]
        properties:
          id: {type: string, readOnly: true}
          name: *text
          heat: {type: integer}

faults:
  - {}

  # Keys
  - id: key.missing/id
    patch: {paths: {/kilns: {post: {responses: {"201": {content: null}}}}}}
  - patch: {paths: {/kilns: {post: {responses: {"201": {content: null, headers: {Location: {schema: *text}}}}}}}}
  - id: key.missing/id
    patch: {paths: {/kilns: {post: {responses: {"201": {content: {application/json: {schema: {$ref: null, type: object}}}}}}}}}
  - id: key.missing/id
    repair: "resources: {kiln: {id: /Identifier}}"
    patch: {paths: {/kilns: {post: {responses: {"201": {content: {application/json: {schema: {$ref: null, properties: {Identifier: *text}}}}}}}}}}
  - id: key.missing/id
    mapping: {resources: {kiln: {then: [{when: create, call: "POST /makers/{id}/notify"}]}}}
    patch: &maker
      paths:
        /makers/{id}/notify:
          parameters: [{name: id, in: path, required: true, schema: *text}]
          post: {responses: {"204": {description: Done}}}
  - mapping: {resources: {kiln: {then: [{when: create, call: "POST /makers/{id}/notify"}]}}}
    patch: *maker
    properties: {maker_id: {type: string, readOnly: true}}
  - id: key.missing/yard_id
    mapping: {resources: {kiln: {id: yard_id}}}
    properties: {yard_id: *text}
    patch:
      components: {schemas: {Kiln: {required: [name, yard_id]}}}
      paths:
        /kilns/{id}: null
        /kilns/{kiln_id}:
          parameters: [{name: kiln_id, in: path, required: true, schema: *text}]
          get: {responses: {"200": *found}}
          delete: {responses: {"204": {description: Gone}}}
  - patch: {paths: {/kilns: {post: {responses: {"201": {content: {application/json: {schema: null, example: {id: k1}}}}}}}}}
  # The provider tries such a value as the id.
  - patch: {paths: {/kilns: {post: {responses: {"201": {content: {application/json: {schema: {$ref: null, type: object, properties: {kilnId: *text}}}}}}}}}}
  - id: read.first_page
    repair: "resources: {kiln: {list: {call: GET /kilns, pagination: {offset: first}}}}"
    mapping: {resources: {kiln: {read: {list: GET /kilns}}}}
    patch:
      paths:
        /kilns:
          get:
            parameters: [{name: first, in: query, schema: {type: integer}}]
            responses: {"200": {description: All, content: {application/json: {schema: {type: array, items: *kiln}}}}}

  # Creates
  - id: create.edits
    mapping: {resources: {kiln: {create: "PUT /kilns/{id}", read: "GET /kilns/{id}", delete: "DELETE /kilns/{id}"}}}
    patch: {paths: {/kilns: null, "/kilns/{id}": {put: {summary: Update a kiln}}}}
  - patch: {paths: {/kilns: null, "/kilns/{id}": {put: {summary: Create or update a kiln}}}}
  - id: list.shared
    repair: "resources: {firing_rules: {attributes: {rules: {own: listed, order: {key: name}}}}}"
    mapping: {resources: {firing_rules: /firing-rules}}
    patch:
      paths:
        /firing-rules:
          get:
            responses:
              "200":
                description: All
                content: &rules
                  application/json:
                    schema:
                      type: object
                      properties:
                        rules: {type: array, items: {type: object, required: [name], properties: {name: *text, limit: *text}}}
          put: {requestBody: {content: *rules}, responses: {"204": {description: Done}}}
  - id: list.shared
    repair: "resources: {firing_rules: {attributes: {rules: {own: listed, order: {key: id}}}}}"
    mapping: {resources: {firing_rules: /firing-rules}}
    patch:
      paths:
        /firing-rules:
          get:
            responses:
              "200":
                description: All
                content: &numbered_rules
                  application/json:
                    schema:
                      type: object
                      properties:
                        rules: {type: array, items: {type: object, required: [id], properties: {id: *text, limit: *text, name: {type: string, readOnly: true}}}}
          put: {requestBody: {content: *numbered_rules}, responses: {"204": {description: Done}}}

  # Inputs
  - id: input.unsent/type
    repair: 'rules: [{match: "kiln:type", required: true, undocumented: true}]'
    properties: {type: {type: string, readOnly: true, enum: [gas, wood]}}
    patch: {components: {schemas: {Kiln: {required: [name, type]}}}}
  - id: input.unsent/name
    mapping: {resources: {kiln: {attributes: {name: {ignore: true}}}}}
  - id: input.unsent/fuel
    patch: {components: {schemas: {Kiln: {required: [name, fuel]}}}}
    mapping: {resources: {kiln: {attributes: {fuel: {ignore: true}}}}}
  - id: input.optional/reason
    repair: 'rules: [{match: "kiln:reason", required: true}]'
    patch:
      paths:
        /kilns/{id}:
          put:
            requestBody:
              content:
                application/json: {schema: {$ref: null, type: object, required: [reason], properties: {name: *text, reason: *text}}}
  - id: input.unsent/delete
    repair: 'resources: {kiln: {delete: {body: {name: "{name}"}}}}'
    mapping: {resources: {kiln: {delete: {body: none}}}}
    patch: {paths: {"/kilns/{id}": {delete: {requestBody: {required: true, content: {application/json: {schema: *kiln}}}}}}}

  # Arguments
  # Inference avoids `argument.unsettable/hall`.
  - properties: {hall: {type: object, properties: {id: *text, floor: {type: integer}}}}
    patch:
      paths:
        /kilns:
          post:
            requestBody:
              content:
                application/json:
                  schema:
                    $ref: null
                    type: object
                    required: [name]
                    properties: {name: *text, hall: {anyOf: [{type: array, items: *text}, *text]}}
        /kilns/{id}: {put: null}
  - id: argument.assigned/serial
    repair: 'rules: [{match: "kiln:serial", computed: true}]'
    properties: {serial: {type: string, description: A number that is assigned by the server.}}
    patch: {components: {schemas: {Kiln: {required: [name, serial]}}}}
  - id: argument.twice/studio
    mapping: {parameters: [studio]}
    repair: 'resources: {kiln: {read: {query: {studio: "{studio_id}"}}}}'
    properties: {studio: {type: object, required: [id], properties: {id: *text, link: {type: string, readOnly: true}}}}
    patch:
      components: {schemas: {Kiln: {required: [name, studio]}}}
      paths: {"/kilns/{id}": {get: {parameters: [{name: studio, in: query, required: true, schema: *text}]}}}

  # Scopes
  - id: scope.unset/teamId
    mapping: &unscoped {provider: {parameters: {teamId: {in: []}}}}
    repair: "parameters: [teamId]"
    patch:
      paths:
        /kilns: {post: &team {parameters: [{name: teamId, in: query, schema: *text}]}}
        /kilns/{id}: {get: *team, put: *team, delete: *team}
  - id: scope.unset/teamId
    mapping: *unscoped
    properties: {teamId: {type: string, readOnly: true}}
    patch:
      paths:
        /kilns: {post: *team}
        /kilns/{id}: {get: *team, put: *team, delete: *team}
  - patch:
      paths:
        /kilns: {post: &pretty {parameters: [{name: pretty, in: query, schema: *text}]}}
        /kilns/{id}: {get: *pretty, put: *pretty, delete: *pretty}

  # States
  # Inference avoids `state.unawaited`.
  - properties:
      status:
        type: object
        readOnly: true
        properties: {phase: {type: string, x-extensible-enum: [PROVISIONING, READY, PENDING_ACCEPT, FAILED]}}
  - id: state.misread
    mapping: {resources: {kiln: {wait: {field: state, done: [PROVISIONED, NOT_PROVISIONED]}}}}
    repair: "resources: {kiln: {wait: {field: state, done: [PROVISIONED], fail: [NOT_PROVISIONED]}}}"
    properties: {state: {type: string, readOnly: true, enum: [PROVISIONING, PROVISIONED, NOT_PROVISIONED]}}
  - id: state.gone
    repair: "resources: {kiln: {soft_delete: {field: state, values: [DEPROVISIONED]}}}"
    properties: {state: {type: string, readOnly: true, enum: [PROVISIONED, DEPROVISIONED]}}
  - properties: {state: {type: string, readOnly: true, enum: [creating, active, failed]}}

  # Updates
  - id: update.refused/zone
    repair: 'rules: [{match: "kiln:zone", replace: true}]'
    properties: {zone: {type: string, description: The zone. It cannot be changed.}}
  - properties: {zone: {type: string, description: It cannot be changed while the kiln is hot.}}
  - id: update.unused/shelves
    repair: 'resources: {kiln: {members: {shelves: {key: label, id: id, add: "POST /kilns/{id}/shelves", update: "PATCH /kilns/{id}/shelves/{shelf}", remove: "DELETE /kilns/{id}/shelves/{shelf}"}}}}'
    properties:
      shelves: {type: array, items: &shelf {type: object, required: [label], properties: {id: {type: string, readOnly: true}, label: *text, height: {type: integer}}}}
    patch:
      paths:
        /kilns/{id}: {put: null}
        /kilns/{id}/shelves:
          parameters: [{name: id, in: path, required: true, schema: *text}]
          post: &write_shelf {requestBody: {content: {application/json: {schema: *shelf}}}, responses: {"204": {description: Done}}}
        /kilns/{id}/shelves/{shelf}:
          parameters: [{name: id, in: path, required: true, schema: *text}, {name: shelf, in: path, required: true, schema: *text}]
          patch: *write_shelf
          delete: {responses: {"204": {description: Gone}}}
  # Another resource manages the shelves.
  - id: update.unused/shelves
    mapping: {resources: {kiln: {attributes: {shelves: {read: always}}}}}
    properties: {shelves: {type: array, items: *shelf}}
    patch:
      paths:
        /kilns/{id}: {put: null}
        /kilns/{id}/shelves:
          parameters: [{name: id, in: path, required: true, schema: *text}]
          post: {requestBody: {content: {application/json: {schema: *shelf}}}, responses: {"201": &one_shelf {description: Done, content: {application/json: {schema: *shelf}}}}}
        /kilns/{id}/shelves/{shelf}:
          parameters: [{name: id, in: path, required: true, schema: *text}, {name: shelf, in: path, required: true, schema: *text}]
          get: {responses: {"200": *one_shelf}}
          patch: *write_shelf
          delete: {responses: {"204": {description: Gone}}}
  - id: update.refused
    repair: 'rules: [{match: "kiln:heat", replace: true}]'
    patch:
      paths:
        /kilns/{id}:
          put: null
          patch:
            requestBody:
              content:
                application/json-patch+json:
                  schema:
                    type: array
                    items: {type: object, properties: {op: *text, path: {type: string, pattern: "^(/name|/note)$"}, value: {}}}
            responses: {"200": *found}

  - id: body.type/update
    mapping: {resources: {kiln: {update: {body: full}}}}
    repair: "resources: {kiln: {update: {body: json_patch}}}"
    patch:
      paths:
        /kilns/{id}:
          put:
            requestBody:
              content:
                application/json: null
                application/json-patch+json: {schema: {type: array, items: {type: object, properties: {op: *text, path: *text}}}}

  # Secrets
  - properties: {prompt: {type: string, description: The label above the password field.}}
  - properties: {cvv: *text}
    mapping: {resources: {kiln: {attributes: {cvv: {sensitive: false}}}}}

  # Examples
  - patch: {paths: {/kilns: {post: {requestBody: {content: {application/json: {example: {id: k1, name: a, heat: 9}}}}}}}}
  - id: example.invalid/request
    patch: {paths: {/kilns: {post: {requestBody: {content: {application/json: {example: {kiln: {name: a}}}}}}}}}
  - id: example.unfit/request
    mapping: {resources: {kiln: {attributes: {heat: {ignore: true}}}}}
    patch: {paths: {/kilns: {post: {requestBody: {content: {application/json: {example: {name: a, heat: 9}}}}}}}}
  - id: body.envelope/read
    repair: "resources: {kiln: {read: {unwrap: /data, undocumented: true}}}"
    patch: {paths: {"/kilns/{id}": {get: {responses: {"200": {content: {application/json: {example: {data: {id: k1, name: a}}}}}}}}}}

  # A recursive schema ends the walks.
  - properties: {spare: *kiln}
    patch: {paths: {/kilns: {post: {requestBody: {content: {application/json: {example: {name: a, spare: {name: b, spare: {name: c}}}}}}}}}}

  # Keys of the wrong kind
  # Inference avoids `key.missing/name`.
  - properties: {id: null, entity_id: {type: string, readOnly: true}}
  # Inference avoids `key.missing/id`.
  - properties: {id: null, name: null, entity_id: {type: string, readOnly: true}}
    patch: {components: {schemas: {Kiln: {required: null}}}}
  - id: key.missing/id
    patch:
      components: {schemas: {AsyncRequest: {type: object, properties: {id: *text}}}}
      paths: {/kilns: {post: {responses: {"201": {content: {application/json: {schema: {$ref: "#/components/schemas/AsyncRequest"}}}}}}}}
  - id: credential.unset/X-Session-Token
    patch: {paths: {"/kilns/{id}": {get: {parameters: [{name: X-Session-Token, in: header, required: true, schema: *text}]}}}}
  - id: credential.unset/X-User-Key
    patch: {paths: {"/kilns/{id}": {get: {parameters: [{name: X-User-Key, in: header, required: true, schema: {type: string, default: demo}}]}}}}
  - id: credential.unset
    patch:
      security: [{token: []}]
      components: {securitySchemes: {token: {type: http, scheme: bearer}}}
      paths: {/kilns: {post: {security: []}}, "/kilns/{id}": {delete: {security: []}}}

  # Reads
  # Inference avoids `read.differs/parent_id`.
  - properties: {parent: *kiln}
    patch:
      paths:
        /kilns: {post: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text, parent_id: *text}}}}}}}
        /kilns/{id}: {put: null}
  - id: read.differs/fuel
    properties: {fuel: {type: string, enum: [G, W]}}
    patch:
      paths:
        /kilns: {post: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text, fuel: {type: string, enum: [gas, wood]}}}}}}}}
        /kilns/{id}: {put: null}
  - id: read.differs/hall
    repair: "resources: {kiln: {attributes: {hall: {from: /hall/gid}}}}"
    properties: {hall: {type: object, properties: {gid: *text, name: *text}}}
    patch:
      paths:
        /kilns: {post: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text, hall: {type: string, description: The gid of the hall.}}}}}}}}
        /kilns/{id}: {put: null}
  - id: read.unrelated
    patch:
      paths:
        /kilns: {post: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {plan: *text, maker: *text}}}}}}}
        /kilns/{id}: {put: null}
  - id: read.unsearched
    mapping: {resources: {shelf: {create: POST /shelf, read: GET /shelf}}}
    patch:
      paths:
        /shelf:
          post: &add {summary: Add a shelf, requestBody: *body, responses: {"200": *found}}
          get: {summary: Get all shelves, responses: {"200": *found}}
  - id: list.shared/delete
    mapping: {resources: {shelf: {create: POST /shelf, read: GET /shelf, delete: DELETE /shelf}}}
    patch:
      paths:
        /shelf:
          post: *add
          get: {responses: {"200": *found}}
          delete: {summary: Remove all shelves, responses: {"204": {description: Gone}}}

  # Constraints
  # Inference avoids `argument.refused/name`.
  - properties: {name: {pattern: "/^[a-z]+$/"}}
  - id: argument.refused/name
    repair: 'rules: [{match: "kiln:name", optional: true}]'
    properties: {name: {description: Required if the kiln is public.}}
  - properties: {name: {description: Only for display.}}

  # Replacements
  - id: argument.option/idempotency_key
    properties: {idempotency_key: *text}
    patch: {paths: {"/kilns/{id}": {put: null}}}
  - id: update.unused/shelves
    properties: {shelves: {type: array, items: {type: object, properties: {height: {type: integer}}}}}
    patch:
      paths:
        /kilns/{id}: {put: null}
        /kilns/{id}/shelves/{shelf}:
          parameters: [{name: id, in: path, required: true, schema: *text}, {name: shelf, in: path, required: true, schema: *text}]
          patch: {responses: {"204": {description: Done}}}
  - id: update.refused
    repair: 'rules: [{match: "kiln:heat", replace: true}]'
    patch: {paths: {"/kilns/{id}": {put: {description: Only the name can be updated.}}}}

  # States in which the object still exists, and those of other objects
  - properties: {state: {type: string, readOnly: true, enum: [attached, detached]}}
    patch: {paths: {"/kilns/{id}": {delete: {description: The kiln must be detached first.}}}}
  - properties: {state: {type: string, readOnly: true, enum: [running, terminated]}}
    patch: {paths: {"/kilns/{id}": {delete: {description: Only a terminated kiln can be deleted.}}}}
  - properties: {state: {type: string, readOnly: true, enum: [running, terminated]}}
    patch: {paths: {"/kilns/{id}/terminate": {post: {responses: {"204": {description: Done}}}}}}
  - properties: {archived: {type: boolean, readOnly: true}}
    patch: {paths: {"/kilns/{id}": {delete: {summary: Delete an archived kiln}}}}
  - properties:
      site: {type: object, readOnly: true, properties: {name: *text, status: {type: string, enum: [creating, ready, deleted]}}}

  # Lifecycles in prose
  - id: state.gone
    repair: "resources: {kiln: {soft_delete: {field: is_active, values: [false]}}}"
    properties: {is_active: {type: boolean, readOnly: true}}
    patch: {paths: {"/kilns/{id}": {delete: {summary: Deactivate a kiln}}}}
  - id: state.unawaited
    patch: {paths: {/kilns: {post: {description: This operation is asynchronous.}}}}
  - id: state.unawaited/delete
    repair: "resources: {kiln: {wait: {after: [delete]}}}"
    patch: {paths: {"/kilns/{id}": {delete: {description: This operation is asynchronous.}}}}
  # Inference avoids `state.unawaited`.
  - properties: {stage: {type: string, readOnly: true, enum: [creating, ready]}}

  # The effects of mapping lines
  - id: change.lost/heat
    repair: "resources: {kiln: {attributes: {heat: {replace: true}}}}"
    mapping: {resources: {kiln: {update: {body: [name]}, attributes: {heat: {replace: false}}}}}
  - mapping: {resources: {kiln: {attributes: {heat: {replace: false}}}}}
  - id: change.lost/heat
    repair: "resources: {kiln: {attributes: {heat: {version: heat_version}}}}"
    mapping: {resources: {kiln: {attributes: {heat: {write_only: true, kept_by: omission}}}}}
  - id: change.replaces/name
    repair: "resources: {kiln: {attributes: {name: {replace: false}}}}"
    mapping: {resources: {kiln: {id: name, update: {body: {new_name: "{name}", heat: "{heat}"}}}}}
    patch: {paths: {"/kilns/{id}": {put: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {new_name: *text, heat: {type: integer}}}}}}}}}}
  - id: value.unread/heat
    repair: "resources: {kiln: {attributes: {heat: {read: always}}}}"
    mapping: {resources: {kiln: {attributes: {heat: {read: never}}}}}
  - mapping: {resources: {kiln: {attributes: {name: {read: never}}}}}
  - id: value.reset/heat
    repair: "resources: {kiln: {update: {body: echo}}}"
    mapping: {resources: {kiln: {then: ["POST /kilns/{id}/warm"]}}}
    patch:
      paths:
        /kilns/{id}/warm:
          parameters: [{name: id, in: path, required: true, schema: *text}]
          post:
            requestBody: {content: {application/json: {schema: {type: object, properties: {heat: {type: integer}}}}}}
            responses: {"204": {description: Done}}
  - id: request.incomplete/fuel
    mapping: {resources: {kiln: {then: [{call: "POST /kilns/{id}/light", when: create, body: {quick: true}}]}}}
    patch:
      paths:
        /kilns/{id}/light:
          parameters: [{name: id, in: path, required: true, schema: *text}]
          post:
            requestBody: {content: {application/json: {schema: {type: object, required: [fuel], properties: {fuel: *text, quick: {type: boolean}}}}}}
            responses: {"204": {description: Done}}
  - id: error.ignored/create
    mapping: {resources: {kiln: {create: {from: {jq: 'if .name == "" then error("refused") else . end'}}}}}
  - id: change.lost/heat
    repair: "resources: {kiln: {attributes: {heat: {replace: true}}}}"
    mapping: {resources: {kiln: {update: {body: [name]}}}}
  - id: change.lost/mood
    repair: "resources: {kiln: {attributes: {mood: {replace: true}}}}"
    mapping: {resources: {kiln: {attributes: {mood: {extra: true}}}}}
  - id: change.lost/heat
    repair: "resources: {kiln: {attributes: {heat: {replace: true}}}}"
    mapping: {resources: {kiln: {attributes: {heat: {replace: false}}}}}
    patch: &only_name {paths: {"/kilns/{id}": {put: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text}}}}}}}}}
  - mapping: {resources: {kiln: {attributes: {heat: {replace: false, undocumented: true}}}}}
    patch: *only_name
  - id: change.lost/heat
    mapping: {resources: {kiln: {create: {body: [name]}}}}
    patch: *only_name
  - mapping: {resources: {kiln: {create: {body: [name]}}}}
  - id: change.replaces/heat
    mapping: {resources: {kiln: {attributes: {heat: {clear: send_null}}}}}
    patch: *only_name
  - id: change.replaces/update
    mapping: {resources: {kiln: {update: {body: {name: "{name}"}}}}}
  - mapping: {resources: {kiln: {update: {body: {name: "{name}", ...: "{*}"}}}}}
  - id: object.missed/gone
    mapping: {resources: {kiln: {gone: [404, 400]}}}
  - mapping: {resources: {kiln: {gone: [404, {status: 400, body: no such kiln}]}}}
  - id: object.missed/find
    mapping: {resources: {kiln: {find: {list: GET /kilns, where: {heat: heat}}, on_conflict: error}}}
    patch: &listed {paths: {/kilns: {get: {responses: {"200": {description: Done, content: {application/json: {schema: {type: array, items: *kiln}}}}}}}}}
  - mapping: {resources: {kiln: {find: {list: GET /kilns, where: {name: name}}, on_conflict: error}}}
    patch: *listed
  - id: object.missed/read
    mapping: {resources: {kiln: {read: {list: GET /kilns, where: {id: id}}}}}
    patch:
      security: [{token: []}]
      components: {securitySchemes: {token: {type: http, scheme: bearer}}}
      paths: {/kilns: {get: {security: [], responses: {"200": {description: Done, content: {application/json: {schema: {type: array, items: *kiln}}}}}}}}
  - id: request.skipped/wait
    mapping: {resources: {kiln: {wait: &ready {field: state, done: [active], fail: [failed]}}}}
    properties: &deleting {state: {type: string, readOnly: true, enum: [creating, active, failed, deleting]}}
  - mapping: {resources: {kiln: {wait: [*ready, {after: [delete]}]}}}
    properties: *deleting
  - id: request.skipped/wait
    mapping: {resources: {kiln: {wait: *ready}}}
    properties: &lasting {state: {type: string, readOnly: true, enum: [creating, active, failed]}}
    patch: {paths: {"/kilns/{id}": {delete: {responses: {"202": {description: Accepted}}}}}}
  - mapping: {resources: {kiln: {wait: *ready}}}
    properties: *lasting
  - id: request.skipped/verdict
    mapping: {resources: {kiln: {then: [&approve {call: "POST /kilns/{id}/approve", sets: {verdict: approved}}]}}}
    properties: &verdict {verdict: {type: string, readOnly: true}}
    patch: &approval
      paths:
        /kilns/{id}/approve:
          parameters: [{name: id, in: path, required: true, schema: *text}]
          post: {responses: {"204": {description: Done}}}
  - mapping: {resources: {kiln: {then: [*approve], attributes: {verdict: {default: approved}}}}}
    properties: *verdict
    patch: *approval

  # Secrets that an update may erase
  - id: secret.omitted/password
    repair: "resources: {kiln: {attributes: {password: {kept_by: omission}}}}"
    properties: &password {password: {type: string, format: password}}
  - mapping: {resources: {kiln: {attributes: {password: {kept_by: mask}}}}}
    properties: *password
  - mapping: {resources: {kiln: {update: {body: changed}}}}
    properties: *password
  - id: secret.omitted/shelves.glaze
    repair: "resources: {kiln: {attributes: {shelves.glaze: {kept_by: omission}}}}"
    mapping: {resources: {kiln: {attributes: {shelves: {own: listed}, shelves.glaze: {read: never}}}}}
    properties: &shelves
      shelves: {type: array, items: {type: object, required: [name], properties: {name: *text, glaze: *text}}}
  - mapping: {resources: {kiln: {attributes: {shelves.glaze: {read: never}}}}}
    properties: *shelves
