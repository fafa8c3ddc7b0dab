version: 7
provider:
  name: directus
  auth:
    token: {to: bearer}
generate: {resources: listed}
defaults: {gone: [404, {status: 403, body: FORBIDDEN}]}
rules:
  - {match: "user:{email_notifications,policies,text_direction,user_provider}", default: server}
  - {match: "flow:{accountability,user_created}", default: server}
resources:
  role: /roles
  flow: /flows
  user:
    attributes:
      role: {type: string}
  folder:
    attributes:
      parent: {type: string, undocumented: true, clear: send_null}
  policy:
    create: {call: POST /policies, undocumented: true}
    read: {call: "GET /policies/{id}", undocumented: true}
    update: {call: "PATCH /policies/{id}", undocumented: true}
    delete: {call: "DELETE /policies/{id}", undocumented: true}
    unwrap: data
    undocumented: true
    attributes:
      id: {undocumented: true, computed: true}
      name: {undocumented: true, required: true}
      description: {undocumented: true}
      app_access: {undocumented: true, type: bool}
  collection:
    id: collection
    create: {call: POST /collections, body: {collection: "{collection}", fields: "{fields}", meta: "{meta}", schema: {}}}
    update: {call: "PATCH /collections/{collection}", body: {meta: "{meta}"}}
    attributes:
      meta: {type: "object({note = optional(string), icon = optional(string)})", undocumented: true}
  field:
    id: field
    attributes:
      type: {undocumented: true}
      schema: {type: "object({max_length = optional(integer)})", undocumented: true}
      meta: {type: "object({note = optional(string), width = optional(string)})", undocumented: true}
