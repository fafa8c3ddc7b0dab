# A sound API. Each row changes it, and has the facts `wanted`.
document:
  openapi: 3.0.3
  info: {title: Acme, version: "1"}
  paths:
    /kilns:
      post: &create
        requestBody: &body {content: {application/json: {schema: &kiln {$ref: "#/components/schemas/Kiln"}}}}
        responses: {"201": &found {description: Done, content: {application/json: {schema: *kiln}}}}
    /kilns/{id}:
      parameters: &id [{name: id, in: path, required: true, schema: &text {type: string}}]
      get: {responses: {"200": *found}}
      put: {requestBody: *body, responses: {"200": *found}}
      delete: &bare {responses: {"204": {description: Done}}}
  components:
    schemas:
      Kiln:
        type: object
        required: [name]
        properties:
          id: &own {type: string, readOnly: true}
          name: *text
          heat: &number {type: integer}
      Status: {type: object, properties: {id: *text, state: {type: string, enum: [queued, succeeded, failed]}}}
      Shelf: {type: object, properties: {id: *text, label: *text, height: *number}}

rows:
  # Gone and busy
  - name: the delete requires the state
    properties: {status: {type: string, readOnly: true, enum: [creating, attached, detached]}}
    patch: {paths: {"/kilns/{id}": {delete: {description: The kiln must be detached first.}}}}
    wanted: [no acme_kiln is gone, "acme_kiln waits after create, update: status is attached, detached"]
  - name: the delete passes through the state
    properties: &attached {status: {type: string, readOnly: true, enum: [attached, detaching, detached]}}
    patch: {paths: {"/kilns/{id}": {delete: {summary: Detach and delete a kiln}}}}
    wanted: &stays [no acme_kiln is gone]
  - name: the delete is named after the state
    properties: *attached
    patch: {paths: {"/kilns/{id}": {delete: {summary: Detach a kiln}}}}
    wanted: ["acme_kiln is gone: /status is detached"]
  - name: the description has the state as an outcome
    properties: &terminated {status: {type: string, readOnly: true, enum: [running, terminating, terminated]}}
    patch: {paths: {"/kilns/{id}": {delete: {description: Deletes the kiln. Its status becomes TERMINATED.}}}}
    wanted: &goes ["acme_kiln is gone: /status is terminated"]
  - name: the state describes what is deleted
    properties: *terminated
    patch: {paths: {"/kilns/{id}": {delete: {summary: Delete a terminated kiln}}}}
    wanted: *stays
  - name: an error has the condition
    properties: *terminated
    patch: {paths: {"/kilns/{id}": {delete: {responses: {"409": {description: The kiln is not terminated}}}}}}
    wanted: *stays
  - name: a start with another name for the parameter
    properties: *terminated
    patch: {paths: {"/kilns/{kilnId}/power-on": {post: *bare}}}
    wanted: *stays
  - name: a start outside the collection
    properties: *terminated
    patch: {paths: {/StartKiln: {post: *bare}}}
    wanted: *stays
  - name: a start in the body of an action
    properties: *terminated
    patch:
      paths:
        /kilns/{id}/actions:
          post:
            requestBody: {content: {application/json: {schema: {properties: {type: {type: string, enum: [start, stop]}}}}}}
            responses: {"204": {description: Done}}
    wanted: *stays
  - name: an action on something else
    properties: *terminated
    patch: {paths: {"/kilns/{id}/fans": {post: {summary: Start a fan, responses: {"204": {description: Done}}}}}}
    wanted: *goes
  - name: actions on a part, or that end another state
    properties: *terminated
    patch: {paths: {"/kilns/{id}/fan/startTest": {post: *bare}, "/kilns/{id}/suspend": {post: *bare}, "/kilns/{id}/resume": {post: *bare}}}
    wanted: *goes
  - name: deleted, in spite of a restore
    properties: {status: {type: string, readOnly: true, enum: [active, deleted]}}
    patch: &restore {paths: {"/kilns/{id}/restore": {post: *bare}}}
    wanted: ["acme_kiln is gone: /status is deleted"]
  - name: the mapping, in spite of a restore
    properties: *terminated
    patch: *restore
    mapping: {resources: {kiln: {soft_delete: {field: status, values: [terminated]}}}}
    wanted: *goes
  - name: a nested object
    properties:
      attachment: {type: object, readOnly: true, properties: {status: &life {type: string, readOnly: true, enum: [creating, ready, deleted]}}}
    wanted: [no acme_kiln is gone, "acme_kiln waits: never"]
  - name: the parent in the resource's name
    properties: {yard_status: *life}
    patch: {paths: {"/yards/{id}": {parameters: *id, delete: *bare}}}
    mapping: {resources: {yard_kiln: {at: "/kilns/{id}"}}}
    wanted: [no acme_yard_kiln is gone, "acme_yard_kiln waits: never"]
  - name: a task of the server
    patch:
      paths:
        /kilns/{id}: &accepted
          delete: {responses: {"204": null, "202": &status {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}}}}
        /jobs/{id}/status: &poll {parameters: *id, get: {responses: {"200": *status}}}
    wanted: ["acme_kiln waits after delete: /jobs/{id}/status…"]
  - name: the jobs of users
    patch: &started_by_users {paths: {"/kilns/{id}": *accepted, "/jobs/{id}/status": *poll, /jobs: {post: *bare}}}
    wanted: &unpolled ["no acme_kiln waits after delete: /jobs"]
  - name: a locked task that users can now start too
    patch: *started_by_users
    locked: {paths: {/jobs: null}}
    wanted: ["acme_kiln waits after delete: /jobs/{id}/status…"]
  - name: the object's own status
    patch: {paths: {"/kilns/{id}": *accepted, "/jobs/{id}/status": *poll, "/kilns/{id}/status": *poll}}
    wanted: *unpolled

  # References
  - name: objects of their own collection
    properties: &shelves {shelves: {type: array, items: &shelf {$ref: "#/components/schemas/Shelf"}}}
    patch:
      paths:
        /shelves: &make_shelf
          post:
            requestBody: &shelf_body {content: {application/json: {schema: *shelf}}}
            responses: {"201": &shelf_found {description: Done, content: {application/json: {schema: *shelf}}}}
        /shelves/{id}: &read_shelf {parameters: *id, get: {responses: {"200": *shelf_found}}}
    wanted: ["acme_kiln.shelf_ids: …"]
  - name: a view of the parent's own objects
    properties: *shelves
    patch: {paths: {"/shelves/{id}": *read_shelf}}
    wanted: &whole ["acme_kiln.shelves.height: optional…"]
  - name: objects that are created below the parent
    properties: *shelves
    patch: {paths: {"/shelves/{id}": *read_shelf, "/kilns/{id}/shelves": *make_shelf}}
    wanted: *whole
  - name: a namesake with other types
    properties: {shelves: {type: array, items: {properties: {id: *text, height: {type: array, items: *text}}}}}
    patch: {paths: {/shelves: *make_shelf, "/shelves/{id}": *read_shelf}}
    wanted: *whole
  - name: a schema that only has the noun in its name
    properties: {loads: {type: array, items: {$ref: "#/components/schemas/ShelfLoad"}}}
    patch:
      paths: {/shelves: *make_shelf, "/shelves/{id}": *read_shelf}
      components: {schemas: {ShelfLoad: {properties: {id: *text, height: *number}}}}
    wanted: ["acme_kiln.loads.height: optional…"]

  # Creates
  - name: an edit that speaks of creating
    patch: &edit
      paths:
        /kilns: null
        /yards/{yard_id}/kilns: &elsewhere
          post: {summary: Create a kiln, requestBody: *body, responses: {"201": *found}}
        /kilns/{id}:
          put: {summary: Edit a kiln, description: "Creates a shelf, if it does not exist.", responses: {"201": *found}}
    wanted: &posted ["acme_kiln create: POST /yards/{yard_id}/kilns…", "acme_kiln.id: computed…"]
  - name: the same under a lock that has the edit
    patch: *edit
    locked: {paths: {"/yards/{yard_id}/kilns": null}}
    wanted: *posted

  # Secrets
  - name: masks
    properties:
      a: {type: string, example: "****c41f", description: Responses have only the last four characters.}
      b: {type: string, example: "ab_live_••••••"}
      c: {type: string, example: "**/*.log"}
      d: {type: string, example: "***bold***"}
    wanted: ["no example acme_kiln.a", "no example acme_kiln.b", "example acme_kiln.c…", "example acme_kiln.d…"]
  - name: a list of sensitive properties
    properties: {pin: *text, door: {allOf: [{x-sensitive: [code], properties: {code: *text}}, {x-sensitive: [word], properties: {word: *text}}]}}
    patch: {components: {schemas: {Kiln: {x-sensitive: [pin], required: [name, pin]}}}}
    locked: {components: {schemas: {Kiln: {x-sensitive: null}}}}
    wanted:
      - "acme_kiln.pin: required string, sensitive"
      - "acme_kiln.name: required string"
      - "acme_kiln.door.code: optional+computed string, keeps, sensitive"
      - "acme_kiln.door.word: optional string, sensitive"
  - name: an element of a list that the mapping hides
    properties: &pairs
      notes: &list {type: array, items: {required: [name, value], properties: {name: *text, value: *text}}}
      secrets: *list
    mapping:
      resources:
        kiln: {attributes: {notes: {sensitive: true}, secrets: {ignore: true}}}
        note: {element: {of: "GET /kilns/{id}", write: "PUT /kilns/{id}", at: notes, key: name}}
        entry: {element: {of: "GET /kilns/{id}", write: "PUT /kilns/{id}", at: secrets, key: name}}
    wanted:
      - "acme_note.value: required string, sensitive"
      - "acme_note.name: required string, replaces"
      - "acme_entry.value: required string, sensitive"

  # Children
  - name: first children that only the create takes
    properties: {shelves: {type: array, items: *text}}
    patch: &children
      components: {schemas: {Kiln: {required: [name, shelves]}}}
      paths:
        /kilns/{id}: {put: null}
        /kilns/{id}/shelves: *make_shelf
        /kilns/{id}/shelves/{shelf_id}: {get: {responses: {"200": *shelf_found}}, delete: *bare}
    locked: {paths: {"/kilns/{id}/shelves": null, "/kilns/{id}/shelves/{shelf_id}": null}}
    wanted: ["acme_kiln.shelves: required list(string), replaces, never returned", "data acme_kiln.shelves: required list(string), replaces"]
  - name: first settings that only the create takes
    properties: {door: &door {type: object, properties: {width: *number, height: *number}}}
    patch:
      components: {schemas: {Kiln: {required: [name, door]}}}
      paths:
        /kilns/{id}: {put: null}
        /kilns/{id}/door:
          get: {responses: {"200": &door_found {description: Done, content: {application/json: {schema: *door}}}}}
          put: {requestBody: {content: {application/json: {schema: *door}}}, responses: {"200": *door_found}}
    wanted: ["acme_kiln.door: required object", "acme_kiln requests PUT /kilns/{id}/door"]
