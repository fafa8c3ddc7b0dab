# The operations of a resource, where inference finds none or the wrong ones.
resources:
  widget:
    create: POST /widgets/add
    read: GET /widgets/{id}
    update: PUT /widgets/{id}
    delete: POST /widgets/{id}/remove
    list: GET /widgets
---
# Names the resource of a collection, leaves out its update and reads it from the list.
resources:
  widget: {at: /widgets, skip: [update], refresh: list}
---
# The key is in the query of one request and in the body of another.
resources:
  widget:
    read: {call: GET /widgets/show, query: {widget: "{id}", view: full}}
    delete: {call: POST /widgets/remove, body: {ids: ["{id}"]}}
---
# Sends {"key": ID, "spec": {…all other arguments}}.
resources:
  widget:
    update: {call: POST /widgets/edit, body: {key: "{id}", spec: "{*}"}}
---
# Headers and cookies of one operation.
resources:
  widget:
    create: {headers: {X-Tenant: "{tenant}", Idempotency-Key: uuid}, cookies: {locale: en}}
---
# The create takes {"widgets": [OBJECT]}, and the read returns {"data": {NAME: OBJECT}}.
resources:
  widget:
    create: {wrap: widgets.0}
    read: {unwrap: "data.{name}"}
---
# The server has a read that the document lacks.
resources:
  widget:
    read: {call: "GET /widgets/{id}", undocumented: true}
---
# All responses are {"result": OBJECT}, although the document describes the bare object.
resources:
  widget: {unwrap: result, undocumented: true}
---
# No operation reads one object, so it is looked up in the list.
resources:
  widget:
    read: {list: GET /widgets, where: {id: id}}
---
# The create returns no id, so the new object is found by its name. One that exists already is taken over.
resources:
  widget:
    find: {list: GET /widgets, where: {name: name}}
    on_conflict: adopt
---
# The create returns {"new_id": ID}. Imports take the parent's id too.
resources:
  widget: {id: new_id, import: "{shop}/{id}", identity: [shop, id]}
---
# The update lists the changed properties in a parameter, and its 400 can mean that the object is gone.
resources:
  widget:
    update: {mask: update_mask, gone: [404, {status: 400, body: no such widget}]}
---
# The API reports a failed write with 200.
resources:
  widget:
    create: {error: {field: results.*.status, except: [ok], message: results.*.reason}}
    update: {error: {field: outcome, values: [rejected]}}
    delete: {error: fault}
---
# A missing object is reported with 400 and a code, or with 200 and no `entry`.
resources:
  widget:
    gone: [404, {status: 400, body: {code: NOT_FOUND}}, {status: 200, body: {entry: null}}]
---
# A deleted object can still be read, with `state: removed`.
resources:
  widget:
    soft_delete: {field: state, values: [removed]}
---
# `note` is changed by an operation of its own.
resources:
  widget:
    then: [{when: update, call: "PUT /widgets/{id}/note", body: {text: "{note}"}}]
---
# The destroy goes on if the request before it finds nothing to do.
resources:
  widget:
    then: [{when: before_delete, call: "POST /widgets/{id}/deactivate"}]
    exact_writes: false
---
# Two operations switch `status`, and only an inactive widget can be deleted.
resources:
  widget:
    then:
      - {call: "POST /widgets/{id}/activate", sets: {status: ACTIVE}}
      - {call: "POST /widgets/{id}/deactivate", sets: {status: INACTIVE}}
      - {call: "POST /widgets/{id}/deactivate", sets: {status: INACTIVE}, when: before_delete}
---
# Setting `host` attaches the widget, removing it detaches it, and changing it does both.
resources:
  widget:
    then:
      - {call: "POST /widgets/{id}/attach", sets: {host: "{host}"}, requires: {host: null}}
      - {call: "POST /widgets/{id}/detach", sets: {host: null}}
      - {call: "POST /widgets/{id}/detach", sets: {host: null}, when: before_delete}
---
# A second read returns the attribute `usage`.
resources:
  widget:
    read: ["GET /widgets/{id}", {call: "GET /widgets/{id}/stats", into: usage}]
---
# `editors` is a set of logins, with one request for each change.
resources:
  widget:
    members:
      editors:
        list: GET /widgets/{id}/editors
        key: login
        add: PUT /widgets/{id}/editors/{login}
        remove: {call: "POST /widgets/{id}/revoke", body: {user: "{editors}"}}
---
# Each part is an object that is added, changed and removed by a request of its own.
resources:
  widget:
    members:
      parts:
        key: name
        id: serial
        add: POST /widgets/{id}/parts
        update: PATCH /widgets/{id}/parts/{part}
        remove: DELETE /widgets/{id}/parts/{part}
---
# Each offer is an element of its board's list.
resources:
  offer:
    element: {of: "GET /boards/{id}", write: "PUT /boards/{id}", at: offers, key: name}
---
# The API deletes a shop's widgets with it, so a destroy stops while it has any. Its offers stay.
resources:
  shop: {on_destroy: {cascades_to: widget, no_cascade_to: offer}}
---
# Destroying resets the settings, and is refused until `deletion_protection` is false.
resources:
  settings: {on_destroy: {reset: {public: false}}, protect: true}
---
# Each update sends the object's `revision`, and writes to one shop run one at a time.
resources:
  widget: {etag: {field: revision}, lock: "shop/{shop}"}
---
# The optional query parameter `project` becomes an attribute of one resource, and `tenant` of all.
parameters: [tenant]
resources:
  widget: {parameters: [project]}
---
# Each variant of a `oneOf` becomes a resource.
resources:
  monitor:
    variants: {split: {http: http_monitor, ping: ping_monitor}}
---
# Polls the object after each write until it is ready.
resources:
  widget:
    wait: {after: [create, update], field: phase, done: [live], fail: [broken], message: problem, every: 5s, delay: 2s}
---
# Polls the job that a write returns.
resources:
  widget:
    wait:
      operation: {url: "header:Location", field: state, done: [done], fail: [failed], message: detail, error: error, result: target}
---
# `state` says that the job has ended, and `verdict` whether it has succeeded.
resources:
  widget:
    wait:
      operation: {url: "header:Location", field: state, done: [stopped], outcome: verdict, success: [OK]}
---
# Default timeouts, which users can change in a `timeouts` block.
resources:
  widget:
    timeouts: {create: 45m, read: 1m, update: 30m, delete: 10m, block: true}
---
# A new object may be missing for two minutes, and reads alternate for a while.
resources:
  widget:
    consistency: {read_retry: 2m, reads_alike: 2}
---
# Pages by a cursor, of 100 objects each.
resources:
  widget:
    list: {pagination: {cursor: resume, next: meta.next, size: {limit: 100}, more: meta.has_more}}
---
# Pages by the last object's name.
resources:
  widget:
    list: {pagination: {after: since, property: name}}
---
# Pages by a number that starts at 0.
resources:
  widget:
    list: {pagination: {page: p, first: 0, total: meta.count}}
---
# Pages by an offset, up to 5,000 objects.
resources:
  widget:
    list: {pagination: {offset: skip, max: 5000}}
---
# Pages by a URL in the response.
resources:
  widget:
    list: {pagination: {next_url: links.next}}
---
# The data source for one object finds it by its slug, and that for all has one filter.
resources:
  widget:
    data_sources: {one: {by: [slug]}, many: {filters: [colour]}}
---
# The resource's page in the registry.
resources:
  widget:
    description: Manages a widget.
    deprecated: Use acme_gadget.
    docs: {category: Shops, note: Needs the admin role.}
    examples: [examples/widget.tf]
---
# The values of the generated example. The colour becomes a variable.
resources:
  widget:
    docs: {example: {name: Lamp, colour: null}}
---
# Your own Rust runs at the end of each plan and before each create.
resources:
  widget: {hooks: [plan, before_create]}
---
# Upgrades the state of version 0, and accepts `moved` blocks from an earlier name.
resources:
  widget:
    schema_version: 1
    moved_from: [acme_thing]
    upgrades:
      "0":
        rename: {colour: color}
        move: {size: spec.size}
        convert: {port: string_to_int}
        drop: [legacy]
        wrap: [owner]
        unwrap: [limits]
---
# Takes over the states of a hand-written provider, whose id joined two attributes.
resources:
  widget: {takes_over: sdkv2, derived: {id: "{shop}/{name}"}}
---
# Constraints between optional attributes.
resources:
  widget:
    relations:
      - exactly_one: [url, file]
      - at_least_one: [email, phone]
      - conflicts: [ice, steam]
      - requires: {certificate: [key]}
---
# Rules that fail the plan: between two arguments, and in each element of a list.
resources:
  widget:
    relations:
      - {jq: ".least <= .most", message: least must not exceed most, at: least}
    attributes:
      ports: {validate: {jq: ".from <= .to", message: a range must not end before it begins, at: to}}
---
# Requests have `ownerId`, and responses `owner: {id: …}`.
resources:
  widget:
    attributes:
      owner_id: {from: owner.id, to: ownerId}
---
# Users write the names of an enum, and the API has its numbers.
resources:
  widget:
    attributes:
      speed: {as: {slow: 1, fast: 2}}
---
# A boolean is sent as 0 or 1 and returned as a word. Responses omit the tier `free`.
resources:
  widget:
    attributes:
      enabled: {to: {as: number}, from: {at: status.power, as: {"true": "on", "false": "off"}}}
      tier: {from: {as: {free: null}}}
---
# A jq expression converts a value: Terraform has a list, and the API a string with commas.
resources:
  widget:
    attributes:
      hosts: {type: list(string), to: {jq: 'join(",")'}, from: {jq: 'split(",")'}}
---
# Terraform has `host` and `port`, and the API one `address`.
resources:
  widget:
    to: {jq: '.address = "\(.host):\(.port)" | del(.host, .port)'}
    from: {jq: '. + (.address | capture("(?<host>.*):(?<port>.*)")) | del(.address)'}
    attributes:
      address: {ignore: true}
      host: {undocumented: true, required: true}
      port: {undocumented: true, required: true, type: integer}
---
# The update names the revision that it replaces, and the read has the owner beside the object.
resources:
  widget:
    update: {to: {jq: '.based_on = $current.revision'}}
    read: {from: {jq: '.data.owner = .included[0].name'}}
---
# Other names, a description, a deprecation and an attribute that is left out.
resources:
  widget:
    attributes:
      colour: {rename: color, description: The colour of the case., deprecated: Use `paint`.}
      kind: {rename_from: "@type"}
      links: {ignore: true}
---
# The resource whose id or slug an argument holds, and an id that is not of this API.
resources:
  widget:
    attributes:
      place: {reference: shelf}
      maker: {reference: vendor.slug}
      project_id: {reference: false}
---
# Who sets a value: the user, the server, or either.
resources:
  widget:
    attributes:
      name: {required: true}
      id: {computed: true, stable: true}
      region: {optional: true, computed: true}
      revision: {volatile: true}
      slug: {volatile: {with: name}}
---
# Pages show this value, and `gen test --live` sends it.
resources:
  widget:
    attributes:
      region: {example: eu-west}
---
# Removing `size` restores 3, and removing `note` sends "". Each full body has `kind`.
resources:
  widget:
    attributes:
      size: {default: 3}
      note: {clear: send_empty}
      kind: {const: widget, hide: true}
---
# A password stays out of the state, and a token comes back hashed.
resources:
  widget:
    attributes:
      password: {write_only: true, version: password_version}
      token: {sensitive: true, read: never}
---
# Every secret gets a write-only alternative, such as `password_wo`.
rules:
  - {match: "*:**", write_only: twin}
---
# Changes that replace the object.
resources:
  widget:
    attributes:
      region: {replace: true}
      tier: {replace: {when: {from: paid, to: free}}}
---
# Differences that are no drift.
resources:
  widget:
    attributes:
      name: {equal: case_insensitive}
      rules: {order: {key: name}}
      labels: {own: listed}
---
# Values with the same canonical form are equal: `16` and `16.4`, and readers with or without the writers.
resources:
  widget:
    equal: {jq: '{readers: (.readers + .writers | unique)}'}
    attributes:
      release: {equal: {jq: 'split(".")[0]'}}
---
# An update may omit a secret, because the server then keeps it.
resources:
  widget:
    attributes:
      note: {sensitive: true, kept_by: omission}
---
# Other types in the schema.
resources:
  widget:
    attributes:
      tags: {type: set}
      limits: {block: single}
      source: {variants: flat}
      children: {max_depth: 2}
---
# A description that leaves the attribute computed, although requests share its schema.
resources:
  widget:
    attributes:
      updated_at: {inferred: undo}
---
# An argument that only a body template uses.
resources:
  widget:
    delete: {body: {reason: "{reason}"}}
    attributes:
      reason: {extra: true}
---
# Validators.
resources:
  widget:
    attributes:
      size: {validate: {min: 1, max: 9}}
      name: {validate: {min_length: 3, max_length: 40, pattern: "^[a-z]+$"}}
      tags: {validate: {min_items: 1, max_items: 5}}
      tier: {validate: {one_of: [free, paid]}}
---
# The document has a wrong type for one property, omits another, and does not say that a third must be present.
resources:
  widget:
    attributes:
      rights: {type: map(set(string))}
      disk_size: {undocumented: true, type: integer, from: diskSize}
      parent: {default: null}
---
# Each object with a schema such as `BriefSite` is sent as its id: `site` becomes `site_id`.
rules:
  - {match: "*:**", where: {$ref: "Brief*"}, type: reference}
---
# Every boolean of every resource is sent as 0 or 1.
rules:
  - {match: "*:**", where: {type: boolean}, to: {as: number}}
---
# A data source without a resource.
data_sources:
  weather: {call: GET /weather, attributes: {temp: {rename: temperature}}}
---
# An action that waits for its job and prints the result.
actions:
  widget_rebuild:
    call: POST /widgets/{id}/rebuild
    wait: {operation: {url: "header:Location"}}
    timeout: 10m
    tell: [status]
    attributes: {force: {required: true}}
---
# A session that lasts for one run.
ephemeral:
  session:
    open: POST /sessions
    renew: POST /sessions/{id}/renew
    close: DELETE /sessions/{id}
    expires: valid_until
    attributes: {token: {sensitive: true}}
---
# The start of a mapping that has more files.
$schema: mapping.schema.json
version: 7
include: [mapping/*.yaml]
overlays: [overlay.yaml]
extensions: [x-ms]
---
# Leaves out a resource, some paths and a tag.
ignore: [coupon, "/internal/**", "tag:beta"]
---
# Generates only what the mapping names, without registry pages and tests.
generate: {resources: listed, data_sources: listed, list: none, actions: listed, ephemeral: listed, confidence: high, docs: false, tests: none}
---
# Settings for all resources.
defaults:
  timeouts: {create: 30m}
  gone: [404, 410]
  server_defaults: all_optional
  unwrap: data
  undocumented: true
  refresh: list
  order: {arrays: ignore, unique: set}
  takes_over: framework
---
# Every safeguard is on, except that the API keeps what a widget's update omits, and returns 200 for a new widget.
defaults:
  safeguards: {empty_lists: true, duplicates: false, renewed_secrets: true, unmanaged_values: true, existing_objects: true, absence: true, known_outcomes: false}
resources:
  widget:
    safeguards: {unmanaged_values: false, existing_on_200: false, absence: true}
---
# Every write that returns a job waits for it.
defaults:
  wait: {operation: {url: "/jobs/{job.id}", field: state, done: [done], fail: [failed]}}
---
# Stubs for what you write by hand.
custom: {resources: [upload], data_sources: [status], functions: [parse_id]}
---
# Keeps `size` as released, and hides the note that offers its new limit.
declined: {drink: [size-5c1e]}
---
# Dismisses a finding.
declined: {drink: [{state.gone: a deleted drink can be restored}]}
---
# Fails the run for an unused operation.
lint: {unused_operations: error, unmarked_secrets: warn, low_confidence: warn}
---
# One provider from two documents.
provider:
  name: acme
  registry: acme/acme
  specs: [api.yaml, {file: admin.yaml, prefix: /admin}]
  overlays: [overlay.yaml]
  endpoint: https://api.acme.example
---
# A base URL with a variable, and a path parameter that the provider block sets.
provider:
  server:
    url: https://{region}.acme.example
    env: ACME_URL
    variables: {region: {default: eu, env: ACME_REGION}}
  parameters: {shop: {default_env: ACME_SHOP}}
---
# The provider block has a default for a property of request bodies.
provider:
  parameters: {colour: {in: [body]}}
---
# Every type with a `slug` can be looked up by it.
defaults:
  data_sources: {one: {by: [slug]}}
---
# Without credentials, the provider sends no request.
provider: {require_credentials: true}
---
# Headers, TLS attributes, retries and limits.
provider:
  headers: {X-Api-Version: "2"}
  extra_headers: true
  tls: [client_certificate]
  http: {retry: {codes: [429, 503], max: 8}, timeout: 2m, rate_limit: 5/s, concurrency: 4}
---
# The provider block gets `default_tags`.
provider: {default_values: [tags]}
---
# `default_labels` reaches maps, lists of keys and values, and nested labels.
provider: {default_values: [{at: labels, lists: true}, metadata.labels]}
---
# The retired key still parses.
provider: {behaves_as: 0.1.6}
resources:
  widget: {attributes: {name: {to: {jq: 'gsub("\\W"; "-")'}}}}
---
# The hooks of a crate from an earlier release make no conversion twice.
provider: {hook_points: all}
resources:
  widget: {hooks: [encode.name, decode.name]}
---
# Your own Rust signs each request with a secret of the provider block.
provider:
  hooks: [before_request]
  arguments: {signing_key: {env: ACME_SIGNING_KEY, sensitive: true, description: The key that signs requests.}}
---
# An API key with a prefix, and a scheme that is left out.
provider:
  auth:
    api_key: {scheme: key, env: ACME_KEY, prefix: "Token "}
    cookie: {scheme: session, ignore: true}
---
# The credential is a cookie, whatever the document says.
provider:
  auth:
    api_key: {to: "cookie:session"}
---
# A bearer token that may also come from a command or a file.
provider:
  auth:
    token: {scheme: bearer, from: [command, file]}
---
# OAuth 2 client credentials.
provider:
  auth:
    oauth: {scheme: oauth, flow: client_credentials, token_url: /oauth/token, scopes: [write], fields: {audience: api}, client_in: body}
---
# The token endpoint comes from OpenID Connect discovery.
provider:
  auth:
    oidc: {scheme: oidc, discovery_url: "https://id.acme.example"}
---
# HTTP digest authentication.
provider:
  auth:
    basic: {scheme: basic, digest: true}
---
# A login request returns the token.
provider:
  auth:
    login: {call: POST /login, undocumented: true, token: /data/jwt, names: {username: email, password: secret}}
---
# A key in a header is traded for a session cookie and a CSRF token.
provider:
  auth:
    login:
      call: POST /login
      undocumented: true
      headers: {X-Api-Key: "{access_key}"}
      cookies: {site: main}
      outputs: {session: "cookie:sid", csrf: data.csrf}
      send: {headers: {X-CSRF: "Token {csrf}"}}
      expires: data.valid_until
      expired: [419, {status: 200, body: {code: 119}}]
      logout: POST /logout
---
# The login needs a nonce, and returns XML.
provider:
  auth:
    login:
      steps:
        - {call: GET /nonce, undocumented: true, token_url: /nonce, outputs: {nonce: {from: "cookie:nonce", url_encoded: true}}}
        - call: POST /login
          undocumented: true
          headers: {X-Nonce: "{nonce}"}
          query: {format: xml}
          cookies: {site: main}
          basic: "{username}:{password}"
          body: {ttl: 60}
          form: true
          token: {pattern: "<key>(.*?)</key>"}
      send: {basic: "{token}:", query: {user: "{username}"}, cookies: {site: main}}
      logout:
        call: POST /logout
        undocumented: true
        token_url: /logout
        headers: {X-Key: "{token}"}
        query: {all: true}
        cookies: {site: main}
        basic: "{token}:"
        body: {key: "{token}"}
        form: true
---
# The login takes a key pair by basic authentication, and a tenant in its query.
provider:
  auth:
    login: {call: POST /login, undocumented: true, basic: "{key_id}:{key_secret}", query: {tenant: "{tenant}"}, form: true, token: jwt}
---
# The login has a nested body, with a further argument of the provider block.
provider:
  arguments: {domain: {sensitive: false}}
  auth:
    login: {call: POST /login, undocumented: true, body: {user: {name: "{username}", password: "{password}", domain: "{domain}"}}}
---
# An old provider keeps all types but one resource and one data source, and its block configures both providers.
provider:
  beside:
    executable: old/terraform-provider-acme_v2.7.0
    licence: old/LICENSE
    arguments:
      endpoint: ["{address}/v1", "{env:ACME_ADDR}/v1"]
      token: [login.token, "env:ACME_TOKEN"]
    takes_over: [data.acme_widget]
    platforms:
      linux_amd64: old/terraform-provider-acme_v2.7.0
      darwin_arm64:
        file: https://example.com/terraform-provider-acme_2.7.0_darwin_arm64.zip
        sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
resources:
  widget: {takes_over: sdkv2}
