# The whole vocabulary in one mapping; `wanted.txt` and `tests/it/language/mapping.rs` state its effects.
$schema: ../../docs/mapping.schema.json
version: 7
include: [parts/*.mapping.yaml]

provider:
  name: harbour
  registry: port/harbour
  specs: [api.yaml, {file: office.yaml, prefix: /office}]
  overlays: [fixes.overlay.yaml]
  server: {url: "https://{region}.harbour.example", variables: {region: {default: south}}, env: HARBOUR_URL}
  auth:
    token: {scheme: bearer, env: HARBOUR_TOKEN}
    client: {scheme: oauth, env: {client_id: HARBOUR_ID, client_secret: HARBOUR_SECRET}, scopes: [moor]}
  parameters: {pier: {default_env: HARBOUR_PIER}}
  headers: {User-Agent: "harbour/{version}"}
  http: {retry: {codes: [429, 503], max: 2}, rate_limit: 5/s, concurrency: 3, timeout: 10s}

generate: {resources: auto, data_sources: auto, list: listed, actions: listed, ephemeral: listed, docs: true, tests: mock}

defaults:
  timeouts: {create: 5m, delete: 5m}
  gone: [404]
  unwrap: auto
  server_defaults: optional_in_response
  order: {arrays: list, unique: set}

rules:
  - {match: "*:**.links", ignore: true}
  - {match: "*:**.{created_at,updated_at}", computed: true, stable: true}
  - {match: "*:**.*_{pin,password}", sensitive: true}
  - {match: "*:labels", type: map(string), order: ignore}
  - {match: "*:**", where: {x-private: true}, ignore: true}
  - {match: "crane:radio.channel", required: true}
  - {match: "load:tons", replace: true}

resources:
  sign: {at: "/piers/{pier}/sign", on_destroy: {reset: {lit: false}}}
  buoy: {at: /buoys, skip: [delete], on_destroy: forget, data_sources: false, read: {list: GET /buoys, where: {id: id}}}
  load: {variants: {split: {dry: bulk, wet: tank}}}
  officer: /office/clerks

actions: {boat_honk: "POST /piers/{pier}/boats/{id}/honk"}
ephemeral: {ticket: {open: POST /tickets, close: "DELETE /tickets/{id}", expires: ends}}
data_sources:
  water: GET /tide
  forecast: {call: GET /winds, attributes: {knots: {rename: speed}}, docs: {note: Updated hourly.}}
ignore: ["/private/**", "POST /pings", "tag:trial"]
lint: {unused_operations: warn, unmarked_secrets: error, low_confidence: error}
