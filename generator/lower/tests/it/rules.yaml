# The cases of the rules that no folder of `tests/cases` shows. Each row changes this sound API, and `shows` the ids
# that its model must then have. `rules/table.rs` describes the keys.
document:
  openapi: 3.0.3
  info: {title: Acme, version: "1"}
  paths:
    /kilns:
      post: &create
        requestBody: &body {content: {application/json: {schema: &kiln {$ref: "#/components/schemas/Kiln"}}}}
        responses: {"201": &found {description: Done, content: {application/json: {schema: *kiln}}}}
    /kilns/{id}: &item
      parameters: &id [{name: id, in: path, required: true, schema: &text {type: string}}]
      get: &read {responses: {"200": *found}}
      put: &write {requestBody: *body, responses: {"200": *found}}
      delete: &bare {responses: {"204": &done {description: Done}}}
  components:
    schemas:
      Kiln:
        type: object
        required: [name]
        properties:
          id: &own {type: string, readOnly: true}
          name: *text
          heat: &number {type: integer}
      Shelf: {type: object, properties: {id: *own, label: *text, height: *number}}
      Task: {type: object, properties: {id: *text, status: {type: string, enum: [running, succeeded, failed]}}}

rows:
  # Attributes
  formats:
    shows: [format.dns_name, format.quantity]
    properties: {host: {type: string, format: hostname}, memory: {type: string, format: quantity}}
  immutable-value:
    shows: [plan.immutable]
    properties: {serial: {type: string, readOnly: true, description: It is immutable.}}
  secrets:
    shows: [sensitive.listed, sensitive.copy]
    properties: {recipe: {type: string, x-sensitive: true}, current_recipe: *own}
  link:
    shows: [field.noise]
    properties: {href: *own}
    mapping: {resources: {kiln: {attributes: {href: {ignore: false}}}}}
  kept-secrets:
    shows: [sent.kept_by_omission, sent.kept_by_mask]
    properties: {password: *text, client_secret: *text}
    mapping: {resources: {kiln: {attributes: {password: {kept_by: omission}, client_secret: {kept_by: mask}}}}}
  embedded:
    shows: [field.embedded]
    properties: {_embedded: {type: object, readOnly: true, properties: {smoke: *text}}}
  kubernetes-kind:
    shows: [field.constant]
    properties: {apiVersion: *text, kind: *text, metadata: {type: object, properties: {name: *text}}}
    patch: {components: {schemas: {Kiln: {x-kubernetes-group-version-kind: [{group: acme, version: v1, kind: Kiln}]}}}}
  other-spelling:
    shows: [field.spelling]
    properties: {max_heat: {type: integer, writeOnly: true}, maxHeat: {type: integer, readOnly: true}}
  timeouts-of-the-api:
    shows: [timeouts.taken]
    properties: {timeouts: *text, status: {type: string, readOnly: true, enum: [creating, ready, failed]}}
    mapping: {resources: {kiln: {wait: {field: status, done: [ready]}}}}
  shown-once:
    shows: [sensitive.shown_once, presence.generated]
    paths:
      /kilns:
        post:
          requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text, secret: *text}}}}}
          responses:
            "201":
              content: {application/json: {schema: {$ref: null, type: object, properties: {id: *text, key: *text, secret: *text}}}}
  explained:
    shows: [name.wire, replace.never, sensitive.unmarked]
    explain: [kiln.name]
  create-only:
    shows: [removal.replaces, removal.stays]
    properties: {zone: *text, fuel: {type: string, writeOnly: true}}
    paths: {"/kilns/{id}": {put: null}}
    explain: [kiln.zone, kiln.fuel]

  # Identity
  parent-in-the-path:
    shows: [replace.path]
    paths:
      /kilns: null
      /kilns/{id}: null
      /yards/{yard_id}/kilns: {parameters: [&yard {name: yard_id, in: path, required: true, schema: *number}], post: *create}
      /yards/{yard_id}/kilns/{id}: {parameters: [*yard, {name: id, in: path, required: true, schema: *text}], get: *read, delete: *bare}
    explain: [kiln.yard_id]
  parent-in-responses:
    shows: [field.parent]
    properties: {yard: {type: object, readOnly: true, properties: {id: *number, label: *text}}}
    paths: {/kilns: null, "/yards/{yard_id}/kilns": {parameters: [*yard], post: *create}}
  described-parent-in-responses:
    shows: [parent.expanded]
    properties: {organization: {type: object, readOnly: true, properties: {id: *text, name: *text}}}
    paths:
      /kilns: null
      /orgs/{org}/kilns: {parameters: [{name: org, in: path, required: true, schema: *text, description: Name of the organization.}], post: *create}
  same-value-in-path-and-body:
    shows: [parameter.in_path]
    properties: {filename: *text}
    paths:
      /kilns: null
      /kilns/{id}: null
      /kilns/{fileName}: {parameters: [{name: fileName, in: path, required: true, schema: *text}], get: *read, put: *write, delete: *bare}
  renamed-in-place:
    shows: [replace.renamed]
    properties: {id: null}
    paths:
      /kilns/{id}: null
      /kilns/{name}: {parameters: &name [{name: name, in: path, required: true, schema: *text}], get: *read, delete: *bare,
        patch: {requestBody: {content: {application/json: {schema: {type: object, properties: {name: *text}}}}}, responses: {"200": *found}}}
  id-under-another-name:
    shows: [identity.renamed]
    paths: {/kilns: {post: {responses: {"201": {content: {application/json: {schema: {$ref: null, type: object, properties: {kilnUuid: *text}}}}}}}}}
  id-from-the-read:
    shows: [identity.from_read]
    paths: {/kilns: null, "/kilns/{id}": {get: null, delete: null}, /kiln: {get: *read}}
    mapping: {resources: {kiln: {create: "PUT /kilns/{id}", read: GET /kiln, update: "PUT /kilns/{id}"}}}
  free-form-object:
    shows: [identity.unknown]
    patch: {components: {schemas: {Kiln: {required: null, properties: null}}}}
    mapping: {resources: {kiln: /kilns}}
  path-with-a-pattern:
    shows: [example.path_pattern]
    properties: {id: null}
    paths:
      /kilns/{id}: null
      /kilns/{name}: {parameters: [{name: name, in: path, required: true, schema: {type: string, pattern: "^K[0-9]{3}$"}}], get: *read, delete: *bare}
  page-texts:
    shows: [page.import, page.text]
    paths:
      /kilns: null
      /kilns/{id}: null
      /yards/{yard_id}/kilns:
        parameters: [{name: yard_id, in: path, required: true, schema: *text, description: The yard that gets the kiln.}]
        post: *create
      /yards/{yard_id}/kilns/{id}:
        parameters:
          - {name: yard_id, in: path, required: true, schema: *text, example: north, description: The yard to search.}
          - {name: id, in: path, required: true, schema: *text, example: k7}
        get: *read
        delete: *bare
  page-facts:
    shows: [page.title, page.format, page.json_array, page.variants]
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
                  properties:
                    name: *text
                    opens: {type: string, format: time, title: Start of the firing}
                    loads: {type: array}
                  oneOf:
                    - {type: object, required: [fuel, flue], properties: {fuel: {type: string, enum: [gas]}, flue: *number}}
                    - {type: object, required: [fuel, volts], properties: {fuel: {type: string, enum: [power]}, volts: *number}}
          responses: {"201": *found}

  # Requests
  bare-list:
    shows: [field.bare_list]
    paths:
      /kilns/{id}/glazes:
        parameters: *id
        get: {responses: {"200": {description: Done, content: &texts {application/json: {schema: {type: array, items: *text}}}}}}
        put: {requestBody: {content: *texts}, responses: {"204": *done}}
    mapping: {resources: {glazes: {create: "PUT /kilns/{id}/glazes", read: "GET /kilns/{id}/glazes"}}}
  whole-set:
    shows: [singleton.whole_set, create.whole_set, field.whole_set, destroy.empty]
    paths:
      /kilns/{id}/shelves:
        parameters: *id
        get: &shelves {responses: {"200": {description: Done, content: {application/json: {schema: {type: array, items: &shelf {$ref: "#/components/schemas/Shelf"}}}}}}}
        put:
          requestBody: {content: {application/json: {schema: {type: object, properties: {shelf_ids: {type: array, items: *text}}}}}}
          responses: {"204": *done}
  read-without-a-schema:
    shows: [read.assumed]
    paths: {"/kilns/{id}": {get: {responses: {"200": {content: null}}}}}
  update-under-a-prefix:
    shows: [update.elsewhere]
    paths: {"/kilns/{id}": {put: null, delete: null}, "/admin/kilns/{id}": {parameters: *id, put: *write, delete: *bare}}
  update-at-a-subpath:
    shows: [update.subpath]
    paths: {"/kilns/{id}": {put: null}, "/kilns/{id}/tune": {parameters: *id, post: *write}}
  update-without-a-schema:
    shows: [update.assumed]
    paths: {"/kilns/{id}": {put: null}, "/updateKiln/{id}": {parameters: *id, post: {operationId: updateKiln, requestBody: {content: {application/json: {}}}, responses: {"204": *done}}}}
  update-keeps-what-it-omits:
    shows: [update.keeps_omitted]
    properties: {password: {type: string, writeOnly: true}}
    paths: {"/kilns/{id}": {put: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text, password: *text}}}}}}}}
  one-property-at-a-time:
    shows: [update.max_properties]
    paths:
      /kilns/{id}:
        put: null
        patch:
          requestBody: {content: {application/json: {schema: {type: object, maxProperties: 1, properties: {name: *text, heat: *number}}}}}
          responses: {"200": *found}
  id-in-the-task:
    shows: [identity.task]
    paths:
      /kilns: {post: {responses: {"201": null, "202": &task {description: Accepted, content: {application/json: {schema: {$ref: "#/components/schemas/Task"}}}}}}}
      /tasks/{id}: {parameters: *id, get: {responses: {"200": *task}}}
    patch: {components: {schemas: {Task: {properties: {resource_id: *text}}}}}
  delete-that-repeats-the-create:
    shows: [presence.list_key]
    patch: {components: {schemas: {Kiln: {required: null, properties: {id: null}}}}}
    paths:
      /kilns/{id}: null
      /kilns:
        get: &kilns {responses: {"200": {description: Done, content: {application/json: {schema: {type: array, items: *kiln}}}}}}
        delete: {requestBody: *body, responses: {"204": *done}}
    mapping: {resources: {kiln: {create: POST /kilns, read: {list: GET /kilns, where: {name: name}}, delete: DELETE /kilns}}}
  upsert:
    shows: [sent.described]
    properties: {id: null, zone: {type: string, description: It can only be set on creation.}}
    paths: {/kilns: null, "/kilns/{id}": null, "/kilns/{name}": {parameters: *name, get: *read, put: *write, delete: *bare}}
  receipt:
    shows: [wait.poll]
    paths:
      /kilns/{id}: {delete: {responses: {"204": null, "202": &receipt {description: Accepted, content: {application/json: {schema: {type: object, properties: {taskId: *text}}}}}}}}
      /tasks/{taskId}:
        parameters: [{name: taskId, in: path, required: true, schema: *text}, {name: api-version, in: query, required: true, schema: {type: string, enum: ["1"]}}]
        get: {responses: {"200": {description: Done, content: {application/json: {schema: {$ref: "#/components/schemas/Task"}}}}}}
  scope-in-the-query:
    shows: [replace.query_scope]
    properties: {project: *text}
    paths: {"/kilns/{id}": {parameters: [{name: id, in: path, required: true, schema: *text}, {name: project, in: query, required: true, schema: *text}]}}
    mapping: {provider: {parameters: {project: {default_env: ACME_PROJECT, in: [query, body]}}}}

  # Types
  nullable-setting:
    shows: [presence.setting]
    properties: {id: null, heat: {nullable: true}}
    paths: {/settings: {get: *read, patch: *write}}
  list-that-children-change:
    shows: [returned.children]
    properties: {shelves: {type: array, items: *shelf}}
    paths:
      /kilns/{id}: {put: null}
      /kilns/{id}/shelves:
        parameters: *id
        post: &add
          requestBody: {content: {application/json: {schema: *shelf}}}
          responses: {"201": &shelf_found {description: Done, content: {application/json: {schema: *shelf}}}}
      /kilns/{id}/shelves/{shelf}: &shelf_item
        parameters: [{name: id, in: path, required: true, schema: *text}, {name: shelf, in: path, required: true, schema: *text}]
        get: {responses: {"200": *shelf_found}}
        delete: *bare
  generic-noun:
    shows: [name.schema]
    paths: {/kilns: null, "/kilns/{id}": null, /kilns/instances: {post: *create}, "/kilns/instances/{id}": *item}
  product-area:
    shows: [name.area]
    paths:
      /yards/{yard_id}/firing/kilns: {parameters: [*yard], post: &tagged {tags: [firing], requestBody: *body, responses: {"201": *found}}}
      /yards/{yard_id}/firing/kilns/{id}: {parameters: [*yard, &own_id {name: id, in: path, required: true, schema: *text}], get: *read, delete: *bare}
      /shops/{shop_id}/firing/kilns: {parameters: [&shop {name: shop_id, in: path, required: true, schema: *text}], post: *tagged}
      /shops/{shop_id}/firing/kilns/{id}: {parameters: [*shop, *own_id], get: *read, delete: *bare}

  # Doubts about a create
  create-that-updates:
    shows: [create.action]
    paths: {/kilns: {post: {summary: Update a kiln, responses: {"201": null, "200": *found}}}, "/kilns/{id}": {delete: null}}
  second-key:
    shows: [create.alias]
    paths: {"/kilns/name/{name}": {parameters: *name, get: *read, put: *write, delete: *bare}}
  several-members:
    shows: [create.bulk]
    paths:
      /kilns/{id}/shelves: {parameters: *id, get: *shelves, post: {requestBody: {content: {application/json: {schema: {type: object, properties: {shelves: {type: array, items: *text}}}}}}, responses: {"200": {description: Done, content: {application/json: {schema: {type: array, items: *shelf}}}}}}}
      /kilns/{id}/shelves/{shelf}: {parameters: [*own_id, {name: shelf, in: path, required: true, schema: *text}], delete: *bare}
  permanent-object:
    shows: [create.record]
    large: true
    paths: {"/kilns/{id}": {put: null, delete: null}}
  deprecated-create:
    shows: [create.deprecated]
    large: true
    paths: {/kilns: {post: {deprecated: true}}}
  personal-setting:
    shows: [create.personal]
    large: true
    paths: {/user/kiln: {get: *read, put: *write}}
  single-value:
    shows: [create.switch]
    large: true
    paths:
      /kilns/{id}/fan:
        parameters: *id
        get: {responses: {"200": {description: Done, content: &fan {application/json: {schema: {type: object, properties: {enabled: {type: boolean}}}}}}}}
        put: {requestBody: {content: *fan}, responses: {"204": *done}}
  instructions:
    shows: [create.command]
    large: true
    paths:
      /kilns/{id}/program:
        parameters: *id
        get: {responses: {"200": *shelf_found}}
        put: {requestBody: {content: {application/json: {schema: {type: object, properties: {label: *text, start: *text, stop: *text}}}}}, responses: {"204": *done}}

  # The mapping
  keys-of-a-resource:
    shows: [description.mapping, mapping.lock, mapping.relation, refresh.mapping]
    properties: {gas: *text, wood: *text}
    paths: {/kilns: {get: *kilns}}
    mapping: {resources: {kiln: {description: A kiln., lock: kilns, relations: [{exactly_one: [gas, wood]}], refresh: list}}}
  comparisons:
    shows: [equality.exact, equality.similar, plan.survives_renames, mapping.inferred, mapping.null]
    properties: {colour: *text, slug: *own, fuel: {type: string, default: gas}}
    mapping:
      resources:
        kiln:
          attributes: {name: {equal: exact}, colour: {equal: similar}, slug: {volatile: false}, heat: {inferred: keep, required: true}, fuel: {default: null}}
  conversions:
    shows: [mapping.expression, mapping.read_as, mapping.sent_as, mapping.schema]
    properties: {lit: {type: boolean}, vents: *text}
    mapping:
      resources: {kiln: {attributes: {name: {to: {jq: ascii_downcase}}, lit: {to: {as: number}, from: {as: string}}, vents: {type: list(string)}}}}
  reference:
    shows: [mapping.reference]
    properties: {shelf: {type: object, properties: {id: *text, label: *text}}}
    mapping: {resources: {kiln: {attributes: {shelf: {type: reference}}}}}
  one-place-stated:
    shows: [field.edited]
    properties: {owner_id: {type: string, writeOnly: true}, owner: {type: object, readOnly: true, properties: {id: *text, login: *text}}}
    mapping: {resources: {kiln: {attributes: {owner_id: {from: owner.login, inferred: keep}}}}}
  rule-that-fits-in-part:
    shows: [mapping.rule, mapping.rule_skipped]
    mapping: {rules: [{match: "kiln:{name,heat}", equal: case_insensitive}]}
  always-read:
    shows: [returned.observed]
    paths: {/kilns: {post: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text, door: {type: object, properties: {side: *text}}}}}}}}}}
    mapping: {resources: {kiln: {attributes: {door: {read: always}}}}}
  create-option:
    shows: [mapping.create_option]
    paths: {/kilns: {post: {requestBody: {content: {application/json: {schema: {$ref: null, type: object, properties: {name: *text, preheat: {type: boolean}}}}}}}}}
    mapping: {resources: {kiln: {attributes: {preheat: {replace: false}}}}}
  further-requests:
    shows: [mapping.sets, mapping.read]
    properties: {lit: {type: boolean, readOnly: true}}
    paths:
      /kilns/{id}/light: {parameters: *id, post: *bare}
      /kilns/{id}/quench: {parameters: *id, post: *bare}
      /kilns/{id}/top: {parameters: *id, get: {responses: {"200": *shelf_found}}}
    mapping:
      resources:
        kiln:
          read: ["GET /kilns/{id}", {call: "GET /kilns/{id}/top", into: top}]
          then: [{call: "POST /kilns/{id}/light", sets: {lit: true}}, {call: "POST /kilns/{id}/quench", sets: {lit: false}}]
  members:
    shows: [mapping.members, identity.element, replace.element, presence.members]
    paths:
      /kilns/{id}/shelves: {parameters: *id, get: *shelves, post: *add}
      /kilns/{id}/shelves/{shelf}: *shelf_item
    mapping:
      resources:
        kiln:
          members:
            shelves: {list: "GET /kilns/{id}/shelves", key: label, id: id, add: "POST /kilns/{id}/shelves", remove: "DELETE /kilns/{id}/shelves/{shelf}"}
  members-with-an-update:
    shows: [plan.members]
    patch: {components: {schemas: {Shelf: {properties: {id: null, serial: *own}}}}}
    paths:
      /kilns/{id}/shelves: {parameters: *id, get: *shelves, post: *add}
      /kilns/{id}/shelves/{shelf}: {parameters: [*own_id, {name: shelf, in: path, required: true, schema: *text}], put: *add, delete: *bare}
    mapping:
      resources:
        kiln:
          members:
            shelves:
              list: GET /kilns/{id}/shelves
              key: label
              id: serial
              add: POST /kilns/{id}/shelves
              update: PUT /kilns/{id}/shelves/{shelf}
              remove: DELETE /kilns/{id}/shelves/{shelf}
  element-of-a-secret:
    shows: [sensitive.parent]
    properties: {shelves: {type: array, items: *shelf}}
    mapping:
      resources:
        kiln: {attributes: {shelves.height: {sensitive: true}}}
        shelf: {element: {of: "GET /kilns/{id}", write: "PUT /kilns/{id}", at: shelves, key: label}}

  # Rare names and operations
  put-that-updates:
    shows: [create.only_updates]
    paths: {/kilns: null, "/kilns/{id}": null, "/kilns/{name}": {parameters: *name, get: *read, put: {summary: Update a kiln, requestBody: *body, responses: {"200": *found}}}}
  two-paths-of-one-noun:
    shows: [name.collision]
    paths: {"/kilns/{id}/{name}": {parameters: [*own_id, {name: name, in: path, required: true, schema: *text}], get: *read, put: *write, delete: *bare}, /v2/kilns: {post: *create}, "/v2/kilns/{id}": *item}
  term-of-the-schema:
    shows: [name.term]
    paths: {/racks: {post: {summary: Create a drying rack, tags: [drying racks], requestBody: *body, responses: {"201": *found}}}, "/racks/{id}": *item}
  read-of-other-values:
    shows: [read.unrelated]
    properties: {id: null}
    paths: {"/kilns/{id}": null, "/kilns/{name}": {parameters: *name, get: *read, put: *write, delete: *bare}}
    mapping: {resources: {kiln: {attributes: {name: {read: never}, heat: {read: never}}}}}
  upsert-at-the-collection:
    shows: [update.upsert]
    properties: {id: null}
    paths: {/kilns: {post: {summary: Create or update a kiln}}, "/kilns/{id}": null, "/kilns/{name}": {parameters: *name, get: *read, delete: *bare}}
    mapping: {defaults: {unwrap: data, undocumented: true}}

  # References
  references:
    shows: [reference.name, reference.operations, reference.schema, reference.path, reference.none]
    properties: {parent_id: *text, shelf_id: *text, stand: &referred {$ref: "#/components/schemas/Shelf"}, order_id: *text}
    paths:
      /shelves:
        post:
          requestBody: {content: {application/json: {schema: *referred}}}
          responses: {"201": &referred-found {description: Done, content: {application/json: {schema: *referred}}}}
      /shelves/{shelf_id}: {parameters: [&shelf-id {name: shelf_id, in: path, required: true, schema: *text}], get: {responses: {"200": *referred-found}}, delete: *bare}
      /shelves/{shelf_id}/pots:
        parameters: [*shelf-id]
        post: *create
        get: {responses: {"200": {description: Done, content: {application/json: {schema: {type: array, items: *kiln}}}}}}
      /shelves/{shelf_id}/pots/{id}: {parameters: [*shelf-id, {name: id, in: path, required: true, schema: *text}], get: *read, delete: *bare}
    mapping: {resources: {shelf: {on_destroy: {cascades_to: pot}}}}
    explain: [kiln.parent_id, kiln.shelf_id, kiln.stand.id, kiln.order_id, pot.shelf_id, shelf.force_destroy]

  # The lock
  kept-by-the-lock:
    shows: [lock.kept]
    properties: {steps: {type: array, uniqueItems: true, items: *text}}
    locked: {components: {schemas: {Kiln: {properties: {steps: {uniqueItems: null}}}}}}

# The rules that have no case, each with what it decides. This list may only shrink.
without_case:
  # They record no reason, so no output names them.
  plan.configured: a required, optional or constant value is planned as it is configured
  plan.default_sent: a required value with a default keeps its prior value
  plan.server_keeps: an optional and computed value keeps its prior value
  plan.shown_once: a value that only the create returns keeps its prior value
  removal.nullable: removing a nullable argument sends null
  removal.server_chooses: the server chose the value, so it stays when it is removed
  replace.nobody_sets_it: it is no argument, so it replaces nothing
  returned.never: no read returns it
  sensitive.no_secret: a boolean is not worth hiding
  # No small input has been found that leaves their reason in the model.
  collection.list: elements are ordered unless the document forbids duplicates
  collection.list_of_json: equal JSON values can be formatted differently, so a set could hold duplicates
  create.tie: the create has the same score as another operation
  create.weak_delete: the create has only its noun in common with the delete
  data_source.everywhere: it lists the objects of all parents
  data_source.list_only: the path lists objects, and no operation reads a single one
  data_source.locked: the previous `model.yaml` reads it as one object
  envelope.list: the write takes a list of such objects
  identity.link: it names a side of the link
  kind.kept: a rule's `type` does not fit, and is skipped
  read.wrap: the read's request is an envelope
  sensitive.reshaped: it holds a secret, whatever shape the mapping gives it
  sent.on_create: only the create request accepts it
  update.bulk: the update takes a list, and is assumed to leave other objects alone
