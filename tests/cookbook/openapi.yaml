# The API that the recipes of docs/guides/cookbook.md apply to. Like real documents, it is silent about most of its quirks.
openapi: 3.0.3
info: {title: Hosting, version: "1"}
servers: [{url: "https://hosting.example/v1"}]
security: [{key: []}]
paths:
  /sites:
    get:
      tags: [sites]
      parameters: [{name: resume, in: query, schema: {type: string}}]
      responses:
        "200":
          description: One page of sites.
          content:
            application/json:
              schema:
                type: object
                properties:
                  items: {type: array, items: {$ref: "#/components/schemas/Site"}}
                  meta: {type: object, properties: {stopped_at: {type: string}}}
    post:
      tags: [sites]
      requestBody: {$ref: "#/components/requestBodies/Site"}
      responses: {"201": {$ref: "#/components/responses/Site"}}
  /sites/{id}:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get:
      tags: [sites]
      responses: {"200": {$ref: "#/components/responses/Site"}}
    put:
      tags: [sites]
      requestBody: {$ref: "#/components/requestBodies/Site"}
      responses: {"200": {$ref: "#/components/responses/Site"}}
    delete:
      tags: [sites]
      responses: {"204": {description: Deleted.}}
  /sites/{id}/subscribe:
    parameters: [{$ref: "#/components/parameters/Id"}]
    post:
      tags: [sites]
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {tier: {type: string}}}
      responses: {"204": {description: Changed.}}
  /sites/{id}/usage:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get:
      tags: [sites]
      responses:
        "200":
          description: The usage.
          content:
            application/json:
              schema: {type: object, properties: {visits: {type: integer}}}
  /sites/{id}/editors:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get:
      tags: [sites]
      responses:
        "200":
          description: The editors.
          content:
            application/json:
              schema: {type: array, items: {type: object, properties: {login: {type: string}}}}
  /sites/{id}/editors/{login}:
    parameters:
      - {$ref: "#/components/parameters/Id"}
      - {name: login, in: path, required: true, schema: {type: string}}
    put:
      tags: [sites]
      responses: {"204": {description: Added.}}
    delete:
      tags: [sites]
      responses: {"204": {description: Removed.}}
  /sites/{id}/rotate:
    parameters: [{$ref: "#/components/parameters/Id"}]
    post:
      tags: [sites]
      responses: {"200": {$ref: "#/components/responses/Site"}}
  /bundles:
    post:
      requestBody: &upload
        content:
          multipart/form-data:
            schema: {type: object, required: [name, archive], properties: {name: {type: string}, archive: {type: string, format: binary}}}
      responses: &bundle
        "200":
          description: The bundle.
          content: {application/json: {schema: {type: object, properties: {id: {type: string}, name: {type: string}}}}}
  /bundles/{id}:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get: {responses: *bundle}
    put: {requestBody: *upload, responses: *bundle}
    delete: {responses: {"204": {description: Deleted.}}}
  /pools/{id}/available-addresses:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get:
      responses:
        "200":
          description: The free addresses.
          content: {application/json: {schema: {type: array, items: {type: object, properties: {ip: {type: string}}}}}}
    post:
      requestBody: {content: {application/json: {schema: {type: array, items: {type: object, properties: {note: {type: string}}}}}}}
      responses:
        "201":
          description: The addresses that were taken.
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Address"}}}}
  /addresses/{id}:
    parameters: [{$ref: "#/components/parameters/Id"}]
    get:
      responses:
        "200":
          description: The address.
          content: {application/json: {schema: {$ref: "#/components/schemas/Address"}}}
    delete: {responses: {"204": {description: Released.}}}
  /OpenTunnel:
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [port], properties: {port: {type: integer}}}}}}
      responses: &tunnel
        "200":
          description: The tunnel.
          content: {application/json: {schema: {type: object, properties: {id: {type: string}, port: {type: integer}}}}}
  /InspectTunnel:
    get:
      parameters: [{name: id, in: query, schema: {type: string}}]
      responses: *tunnel
  /CloseTunnel:
    post:
      requestBody: {content: {application/json: {schema: {type: object, properties: {tunnelId: {type: string}}}}}}
      responses: {"204": {description: Closed.}}
  /settings:
    get:
      tags: [settings]
      responses: {"200": {$ref: "#/components/responses/Settings"}}
    put:
      tags: [settings]
      requestBody:
        content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}
      responses: {"200": {$ref: "#/components/responses/Settings"}}
components:
  securitySchemes:
    key: {type: apiKey, in: header, name: Authorization}
  parameters:
    Id: {name: id, in: path, required: true, schema: {type: string}}
  requestBodies:
    Site:
      content: {application/json: {schema: {$ref: "#/components/schemas/Site"}}}
  responses:
    Site:
      description: A site.
      content: {application/json: {schema: {$ref: "#/components/schemas/Site"}}}
    Settings:
      description: The account's settings.
      content: {application/json: {schema: {$ref: "#/components/schemas/Settings"}}}
  schemas:
    Site:
      type: object
      required: [name, region]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        region: {type: string}
        disk_gb: {type: integer}
        note: {type: string}
        api_key: {type: string}
        aliases: {type: array, items: {type: string}}
        labels: {type: object, additionalProperties: {type: string}}
        licence: {type: string}
        ownerId: {type: string}
        owner: {type: object, readOnly: true, properties: {id: {type: string}}}
        plan: {type: object, properties: {id: {type: string}, name: {type: string}}}
        deploy_secret: {type: string, readOnly: true, format: password}
        tier: {type: string, readOnly: true}
        phase: {type: string, readOnly: true}
        problem: {type: string, readOnly: true}
        archived: {type: boolean, readOnly: true}
        visibility: {type: integer, enum: [1, 2, 3]}
    Address:
      type: object
      properties: {id: {type: string}, ip: {type: string}, note: {type: string}}
    Settings:
      type: object
      properties:
        public_signup: {type: boolean}
