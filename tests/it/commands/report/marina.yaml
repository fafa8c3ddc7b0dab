openapi: 3.0.3
info: {title: Marina, version: "1"}
servers: [{url: "https://marina.example"}]
security: [{token: []}]
paths:
  /piers:
    post:
      tags: [Piers]
      requestBody: &pier_request {content: &pier {application/json: {schema: {$ref: "#/components/schemas/Pier"}}}}
      responses: {"201": {description: Created, content: *pier}}
  /piers/{id}:
    parameters: &id [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      tags: [Piers]
      responses: {"200": {description: OK, content: *pier}}
    patch:
      tags: [Piers]
      requestBody: *pier_request
      responses: {"200": {description: OK, content: *pier}}
    delete:
      tags: [Piers]
      responses: {"204": {description: Deleted}}
  /berths:
    post:
      tags: [Berths]
      requestBody: &berth_request {content: &berth {application/json: {schema: {$ref: "#/components/schemas/Berth"}}}}
      responses: {"201": {description: Created, content: *berth}}
  /berths/{id}:
    parameters: *id
    get:
      tags: [Berths]
      responses: {"200": {description: OK, content: *berth}}
    patch:
      tags: [Berths]
      requestBody: *berth_request
      responses: {"200": {description: OK, content: *berth}}
    delete:
      tags: [Berths]
      responses: {"204": {description: Deleted}}
  /owners:
    post:
      tags: [Owners]
      requestBody: &owner_request {content: &owner {application/json: {schema: {$ref: "#/components/schemas/Owner"}}}}
      responses: {"201": {description: Created, content: *owner}}
  /owners/{id}:
    parameters: *id
    get:
      tags: [Owners]
      responses: {"200": {description: OK, content: *owner}}
    patch:
      tags: [Owners]
      requestBody: *owner_request
      responses: {"200": {description: OK, content: *owner}}
    delete:
      tags: [Owners]
      responses: {"204": {description: Deleted}}
  /boats:
    post:
      tags: [Boats]
      requestBody: &boat_request {content: &boat {application/json: {schema: {$ref: "#/components/schemas/Boat"}}}}
      responses: {"201": {description: Created, content: *boat}}
  /boats/{id}:
    parameters: *id
    get:
      tags: [Boats]
      responses: {"200": {description: OK, content: *boat}}
    patch:
      tags: [Boats]
      requestBody: *boat_request
      responses: {"200": {description: OK, content: *boat}}
    delete:
      tags: [Boats]
      responses: {"204": {description: Deleted}}
  /leases:
    post:
      tags: [Leases]
      requestBody: &lease_request {content: &lease {application/json: {schema: {$ref: "#/components/schemas/Lease"}}}}
      responses: {"201": {description: Created, content: *lease}}
  /leases/{id}:
    parameters: *id
    get:
      tags: [Leases]
      responses: {"200": {description: OK, content: *lease}}
    patch:
      tags: [Leases]
      requestBody: *lease_request
      responses: {"200": {description: OK, content: *lease}}
    delete:
      tags: [Leases]
      responses: {"204": {description: Deleted}}
  /lockers:
    post:
      tags: [Lockers]
      requestBody: &locker_request {content: &locker {application/json: {schema: {$ref: "#/components/schemas/Locker"}}}}
      responses: {"201": {description: Created, content: *locker}}
  /lockers/{id}:
    parameters: *id
    get:
      tags: [Lockers]
      responses: {"200": {description: OK, content: *locker}}
    patch:
      tags: [Lockers]
      requestBody: *locker_request
      responses: {"200": {description: OK, content: *locker}}
    delete:
      tags: [Lockers]
      responses: {"204": {description: Deleted}}
  /cranes:
    post:
      tags: [Cranes]
      requestBody: &crane_request {content: &crane {application/json: {schema: {$ref: "#/components/schemas/Crane"}}}}
      responses: {"201": {description: Created, content: *crane}}
  /cranes/{id}:
    parameters: *id
    get:
      tags: [Cranes]
      responses: {"200": {description: OK, content: *crane}}
    patch:
      tags: [Cranes]
      requestBody: *crane_request
      responses: {"200": {description: OK, content: *crane}}
    delete:
      tags: [Cranes]
      responses: {"204": {description: Deleted}}
  /leases/{id}/reminders:
    parameters: *id
    post: {tags: [Leases], summary: Remind the owner to pay, responses: {"204": {description: Sent}}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  schemas:
    Pier:
      type: object
      description: A walkway with berths along it.
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string, description: The name on the signpost.}
        has_power: {type: boolean, description: Whether its berths have shore power.}
    Berth:
      type: object
      description: A place for one boat.
      required: [pier_id, label]
      properties:
        id: {type: string, readOnly: true}
        pier_id: {type: string, description: The pier.}
        label: {type: string, description: The number that is painted on the pier.}
        length: {type: number, minimum: 0, description: The longest boat that fits. It is measured in metres.}
    Owner:
      type: object
      description: A person or a club that keeps boats here.
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string, description: The full name.}
        email: {type: string, description: Invoices go to this address.}
    Boat:
      type: object
      description: A registered boat.
      required: [name, owner_id]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string, description: The name on the hull. It can be changed at any time.}
        owner_id: {type: string, description: Its owner.}
        kind: {type: string, enum: [sail, motor], description: How it is driven.}
    Lease:
      type: object
      description: The right of a boat to use a berth.
      required: [boat_id, berth_id]
      properties:
        id: {type: string, readOnly: true}
        boat_id: {type: string, description: The boat.}
        berth_id: {type: string, description: The berth.}
        note: {type: string, description: A note for the harbour office.}
    Locker:
      type: object
      description: A locker in the boathouse.
      required: [owner_id]
      properties:
        id: {type: string, readOnly: true}
        owner_id: {type: string, description: Who rents it.}
        pin: {type: string, description: Opens the lock.}
        size: {type: string, enum: [small, large], description: The height of the door.}
    Crane:
      type: object
      description: A crane that lifts boats ashore.
      required: [name, pier_id]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string, description: The name on the cabin.}
        pier_id: {type: string, description: Where it stands.}
        capacity: {type: integer, description: The heaviest load in tonnes.}
        hoist: {type: object, readOnly: true, properties: {phase: {type: string, enum: [PROVISIONING, READY]}}}
