# An API that the example of every mapping key fits.
openapi: 3.0.3
info: {title: Acme, version: '1'}
servers: [{url: 'https://acme.invalid'}]
components:
  securitySchemes:
    key: {type: apiKey, in: header, name: X-Key}
    session: {type: apiKey, in: cookie, name: session}
    bearer: {type: http, scheme: bearer}
    basic: {type: http, scheme: basic}
    oauth: {type: oauth2, flows: {clientCredentials: {tokenUrl: /token, scopes: {}}}}
    oidc: {type: openIdConnect, openIdConnectUrl: 'https://acme.invalid/oidc'}
  schemas:
    BriefPart:
      type: object
      required: [name]
      properties: {id: &computed {type: string, readOnly: true}, serial: *computed, name: &text {type: string}, spare: {type: boolean}}
    Child: {type: object, properties: {name: *text, children: &children {type: array, items: {$ref: '#/components/schemas/Child'}}}}
    Monitor:
      oneOf:
        - {title: http, type: object, required: [type], properties: {id: *computed, type: {type: string, enum: [http]}, url: *text}}
        - {title: ping, type: object, required: [type], properties: {id: *computed, type: {type: string, enum: [ping]}, host: *text}}
    Widget:
      type: object
      required: [name, shop]
      properties: {
        id: *computed, new_id: *computed, revision: *computed, state: *computed, phase: *computed, problem: *computed,
        name: *text, shop: *text, slug: *text, note: *text, colour: *text, region: *text, tier: *text, kind: *text, "@type": *text,
        url: *text, file: *text, email: *text, phone: *text, ice: *text, steam: *text, certificate: *text, key: *text,
        hosts: *text, address: *text, links: *text, password: *text, token: *text, ownerId: *text, parent: *text,
        least: &number {type: integer}, most: *number, ports: {type: array, items: {type: object, properties: {from: *number, to: *number}}},
        speed: *number, place: *text, maker: *text, project_id: *text, release: *text, readers: &texts {type: array, items: *text}, writers: *texts,
        size: {type: integer}, enabled: {type: boolean}, tags: {type: array, items: *text}, rights: {type: object},
        labels: &labels {type: object, additionalProperties: *text}, metadata: {type: object, properties: {labels: *labels, by: *text}},
        owner: &part {$ref: '#/components/schemas/BriefPart'}, parts: &parts {type: array, items: *part}, rules: *parts,
        limits: {type: object, properties: {soft: {type: boolean}, most: {type: integer}, marks: *labels}}, children: *children,
        outcome: *computed, fault: *computed, results: {type: array, readOnly: true, items: {type: object, properties: {status: *text, reason: *text}}},
        status: *computed, host: *computed, updated_at: *text, engine: {type: object, readOnly: true, properties: {power: *text}}, source: {$ref: '#/components/schemas/Monitor'}
      }
  responses:
    Widget: &widget {description: One., content: {application/json: {schema: {$ref: '#/components/schemas/Widget'}}}}
    Part: &one_part {description: One., content: {application/json: {schema: *part}}}
    Monitor: &monitor {description: One., content: {application/json: {schema: {$ref: '#/components/schemas/Monitor'}}}}
    Other: &other
      description: One.
      content:
        application/json:
          schema:
            type: object
            properties: {id: *computed, token: *computed, valid_until: *computed, status: *computed, temp: *text, force: *text, public: {type: boolean}, offers: *parts}
paths:
  /widgets:
    parameters: [{name: tenant, in: query, schema: *text}, {name: project, in: query, schema: *text}]
    post: &write {requestBody: *widget, responses: {'200': *widget}}
    get:
      parameters:
        - {name: resume, in: query, schema: *text}
        - {name: since, in: query, schema: *text}
        - {name: colour, in: query, schema: *text}
        - {name: limit, in: query, schema: {type: integer}}
        - {name: p, in: query, schema: {type: integer}}
        - {name: skip, in: query, schema: {type: integer}}
      responses:
        '200':
          description: All.
          content:
            application/json:
              schema:
                type: object
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/Widget'}}
                  meta: {type: object, properties: {next: *text, has_more: {type: boolean}, count: {type: integer}}}
                  links: {type: object, properties: {next: *text}}
  /widgets/{id}:
    get: &read {responses: {'200': *widget}}
    put: *write
    patch: {parameters: [{name: update_mask, in: query, schema: *text}], requestBody: *widget, responses: {'200': *widget}}
    delete: &empty {responses: {'204': {description: Done.}}}
  /widgets/add: {post: *write}
  /widgets/show: {get: *read}
  /widgets/edit: {post: *write}
  /widgets/remove: {post: *empty}
  /widgets/{id}/remove: {post: *empty}
  /widgets/{id}/activate: {post: *empty}
  /widgets/{id}/deactivate: {post: *empty}
  /widgets/{id}/attach:
    post: {requestBody: {content: {application/json: {schema: {properties: {host: *text}}}}}, responses: {'204': {description: Done.}}}
  /widgets/{id}/detach: {post: *empty}
  /widgets/{id}/note: {put: *empty}
  /widgets/{id}/stats: {get: &read_other {responses: {'200': *other}}}
  /widgets/{id}/rebuild: {post: &write_other {requestBody: *other, responses: {'200': *other}}}
  /widgets/{id}/editors:
    get: {responses: {'200': {description: All., content: {application/json: {schema: {type: array, items: {properties: {login: *text}}}}}}}}
  /widgets/{id}/editors/{login}: {put: *empty}
  /widgets/{id}/revoke: {post: *empty}
  /widgets/{id}/parts: {post: &write_part {requestBody: *one_part, responses: {'200': *one_part}}}
  /widgets/{id}/parts/{part}: {patch: *write_part, delete: *empty}
  /monitors: {post: {requestBody: *monitor, responses: {'200': *monitor}}}
  /monitors/{id}: {get: {responses: {'200': *monitor}}, delete: *empty}
  /boards/{id}: {get: *read_other, put: *write_other}
  /settings: {get: *read_other, put: *write_other}
  /weather: {get: *read_other}
  /sessions: {post: *write_other}
  /sessions/{id}: {delete: *empty}
  /sessions/{id}/renew: {post: *read_other}
  /coupons: {post: *write_part}
  /coupons/{id}: {get: {responses: {'200': *one_part}}, delete: *empty}
  /internal/ping: {post: {tags: [beta], responses: {'204': {description: Done.}}}}
