# Sound drafts, each of a kind that the mock or the values of the test once failed.
openapi: 3.0.3
info: {title: Garden, version: "1"}
components:
  schemas:
    Text: &text {type: string}
    New: &new {type: object, required: [name], properties: {name: *text, note: *text}}
    Object: &object {type: object, properties: {id: *text, name: *text, note: *text}}
    Closed: {type: object, required: [name], additionalProperties: false, properties: {name: *text, note: *text}}
paths:
  # An envelope with unusual siblings.
  /beds:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {data: *object, service: *text, operation: *text}}}}}}
  /beds/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {data: *object, service: *text, operation: *text}}}}}}
    patch:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # An item in a list of one.
  /pots:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {pots: {type: array, items: *object}, total: {type: integer}}}}}}}
  /pots/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {pots: {type: array, items: *object}, total: {type: integer}}}}}}}
    put:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # A page with unusual siblings.
  /tubs:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {title: *text, legend: *text, order: *text, result: {type: array, items: *object}}}}}}}
  /tubs/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # The id is beside the object.
  /vats:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, result: *new}}}}}}
  /vats/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, title: *text, result: *object}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # The response is the bare id.
  /hoes:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [note], properties: {note: *text}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *text}}}}
  /hoes/{hoeId}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {hoeId: *text, note: *text}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # The id is only in a link.
  /spades:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [note], properties: {note: *text}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {uri: *text, note: *text}}}}}}
  /spades/{spade_id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {uri: *text, note: *text}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # An empty 201 beside the real response.
  /saws:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}, "201": {description: Created.}}
  /saws/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A PUT without required properties creates.
  /rakes:
    put:
      requestBody: {content: {application/json: {schema: {type: object, properties: {name: *text, note: *text}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: *object}}}}}
  /rakes/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # An upload creates.
  /photos/upload:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /photos/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # The create also updates.
  /plans:
    post:
      summary: Creates or updates a plan.
      requestBody: {content: {application/json: {schema: *object}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: *object}}}}}
  /plans/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # The parent's `id` is `site_id`.
  /sites/{id}/gates:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, site_id: *text}}}}}}
  /gates/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, site_id: *text}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A closed schema is extended.
  /sheds:
    post:
      requestBody: {content: {application/json: {schema: {allOf: [{$ref: "#/components/schemas/Closed"}, {type: object, required: [roof], properties: {roof: *text}}]}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, roof: *text}}}}}}
  /sheds/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, roof: *text}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # An integer has labels as its enum.
  /lamps:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name, mode], properties: {name: *text, note: *text, mode: {type: integer, enum: ["0 (Off)", "1 (On)"]}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, mode: {type: integer, enum: ["0 (Off)", "1 (On)"]}}}}}}}
  /lamps/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, mode: {type: integer, enum: ["0 (Off)", "1 (On)"]}}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # Form fields are named with brackets.
  /seeds:
    post:
      requestBody: {content: {multipart/form-data: {schema: {type: object, required: ["seed[name]"], properties: {"seed[name]": *text}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /seeds/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A JSON Patch requires `value`.
  /pumps:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, power: {type: integer}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, power: {type: integer}}}}}}}
  /pumps/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, power: {type: integer}}}}}}}
    patch:
      requestBody: {content: {application/json-patch+json: {schema: {type: array, items: {type: object, required: [op, path, value], properties: {op: *text, path: *text, value: {type: object}}}}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # Responses require an optional string.
  /paths:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, note: *text, reason: *text}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [reason], properties: {id: *text, name: *text, note: *text, reason: *text}}}}}}
  /paths/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [reason], properties: {id: *text, name: *text, note: *text, reason: *text}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, note: *text, reason: *text}}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # Responses require an optional reference.
  /hoses:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, note: *text, pump: {type: integer, nullable: true}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [pump], properties: {id: *text, name: *text, note: *text, pump: {type: object, properties: {id: {type: integer}, name: *text}}}}}}}}
  /hoses/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [pump], properties: {id: *text, name: *text, note: *text, pump: {type: object, properties: {id: {type: integer}, name: *text}}}}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, note: *text, pump: {type: integer, nullable: true}}}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # The server's value must suit the update.
  /wells:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, note: *text, probe: {type: object, properties: {path: {type: string, pattern: "^/"}}}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [probe], properties: {id: *text, name: *text, note: *text, probe: {type: object, required: [path], properties: {path: *text}}}}}}}}
  /wells/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, required: [probe], properties: {id: *text, name: *text, note: *text, probe: {type: object, required: [path], properties: {path: *text}}}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {type: object, required: [name], properties: {name: *text, note: *text, probe: {type: object, properties: {path: {type: string, pattern: "^/"}}}}}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # The update refuses the server's properties.
  /walls:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, links: {type: object, properties: {invitation: *text, share: *text}}}}}}}}
  /walls/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, links: {type: object, properties: {invitation: *text, share: *text}}}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Closed"}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # A PUT cannot have all attributes.
  /trees:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {data: {type: object, required: [attributes], properties: {attributes: {type: object, required: [name, source], properties: {name: *text, note: *text, source: *text}}}}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {data: {type: object, properties: {id: *text, type: *text, attributes: {type: object, required: [name, source], properties: {name: *text, note: *text, source: *text}}}}}}}}}}
  /trees/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {data: {type: object, properties: {id: *text, type: *text, attributes: {type: object, required: [name, source], properties: {name: *text, note: *text, source: *text}}}}}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {type: object, properties: {data: {type: object, properties: {attributes: *new}}}}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # The ready state has an unusual name.
  /ponds:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, state: {type: string, enum: [PROVISIONING, FULL, INIT_FAILED]}}}}}}}
  /ponds/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, state: {type: string, enum: [PROVISIONING, FULL, INIT_FAILED]}}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A set needs several objects without required members.
  /lawns:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name, zones], properties: {name: *text, note: *text, zones: {type: array, minItems: 3, uniqueItems: true, items: {type: object, properties: {label: *text}}}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, zones: {type: array, minItems: 3, uniqueItems: true, items: {type: object, properties: {label: *text}}}}}}}}}
  /lawns/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, zones: {type: array, minItems: 3, uniqueItems: true, items: {type: object, properties: {label: *text}}}}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A path parameter has a length.
  /parks/{park}/benches:
    parameters: [{name: park, in: path, required: true, schema: {type: string, minLength: 20, maxLength: 20}}]
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /parks/{park}/benches/{id}:
    parameters: [{name: park, in: path, required: true, schema: {type: string, minLength: 20}}]
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A pattern is too slow for a validator.
  /guests:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [name, email], properties: {name: *text, note: *text, email: {type: string, pattern: '^[a-z]+@([a-z.]+\.)+[a-z]{2,}$'}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, email: {type: string, pattern: '^[a-z]+@([a-z.]+\.)+[a-z]{2,}$'}}}}}}}
  /guests/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, email: {type: string, pattern: '^[a-z]+@([a-z.]+\.)+[a-z]{2,}$'}}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # Only the update has an object, and requires its member.
  /vines:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, ties: {type: array, items: {type: object, properties: {knot: *text}}}}}}}}}
  /vines/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, ties: {type: array, items: {type: object, properties: {knot: *text}}}}}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {type: object, properties: {name: *text, ties: {type: array, items: {type: object, required: [knot], properties: {knot: *text}}}}}}}}
      responses: {"204": {description: Done.}}
    delete:
      responses: {"204": {description: Done.}}
  # Only the create's response has the id as an integer.
  /bins:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: {type: integer}}}}}}}
  /bins/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # Only the delete takes the id as an integer.
  /cans:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
  /cans/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      parameters: [{name: id, in: path, required: true, schema: {type: integer}}]
      responses: {"204": {description: Done.}}
  # The delete requires an optional argument.
  /urns:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {name: *text, description: *text, timestamp: {type: string, format: byte}}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, description: *text, timestamp: {type: string, format: byte}}}}}}}
  /urns/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, description: *text, timestamp: {type: string, format: byte}}}}}}}
    put:
      requestBody: {content: {application/json: {schema: {type: object, properties: {name: *text, description: *text, timestamp: {type: string, format: byte}}}}}}
      responses: {"204": {description: Done.}}
    delete:
      parameters: [{name: timestamp, in: query, required: true, schema: *text}]
      responses: {"204": {description: Done.}}
  # A string is read as a number.
  /hills:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [height], properties: {height: *text}}}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, height: {type: number}}}}}}}
  /hills/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, height: {type: number}}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # An object has the properties of an envelope.
  /signs:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, status_code: {type: integer}, metadata: *text}}}}}}
  /signs/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, name: *text, note: *text, status_code: {type: integer}, metadata: *text}}}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A receipt, and an item elsewhere.
  /yards/{yard}/kilns:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: {type: object, properties: {id: *text, entity: *text, href: *text}}}}}}
  /kilns/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
  # A list that can be deleted ends in a parameter.
  /notes/{book}:
    post:
      requestBody: {content: {application/json: {schema: *new}}}
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: {type: array, items: *object}}}}}
    delete:
      responses: {"204": {description: Done.}}
  /notes/{book}/{id}:
    get:
      responses: {"200": {description: Done., content: {application/json: {schema: *object}}}}
    delete:
      responses: {"204": {description: Done.}}
