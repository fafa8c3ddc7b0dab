name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
actions:
  garden_greet:
    arguments:
      gate:
        wire: gateId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: mapping.attribute
          because: the mapping sets `rename`
      loudness:
        wire: loudness
        kind: integer
        presence: optional
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        default:
          number: '3'
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: mapping.attribute
          because: the mapping sets `default`
      words:
        wire: text
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: mapping.attribute
          because: the mapping sets `rename`, `required`
    call:
      method: POST
      path: /gates/{gateId}/greetings
      path_parameters:
        gateId: gate
      body: by_method
    reasons:
    - rule: action.mapping
      because: the mapping lists it under `actions`
candidates:
  pass:
    at: /gates/{gateId}/passes/{passId}
    doubts:
    - rule: create.needs_entry
      because: no operation reads the objects that `POST /gates/{gateId}/passes` creates
      confidence: low
    confirmed_by:
      entry: '{create: "POST /gates/{gateId}/passes", skip: [read], delete: "DELETE /gates/{gateId}/passes/{passId}"}'
skipped:
- subject: /gates/{gateId}/passes/{passId}
  reason: 'neither resource nor data source: no operation reads it'
- subject: DELETE /gates/{gateId}/passes/{passId}
  reason: '`pass` cannot be a resource: confidence is low, because no operation reads the objects that `POST /gates/{gateId}/passes` creates; `gen explain pass` shows what the mapping needs'
- subject: POST /gates/{gateId}/passes
  reason: '`pass` cannot be a resource: confidence is low, because no operation reads the objects that `POST /gates/{gateId}/passes` creates; `gen explain pass` shows what the mapping needs'
