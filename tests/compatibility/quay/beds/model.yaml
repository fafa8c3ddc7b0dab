format_version: 4
gen_version: 0.1.8
mapping_version: 7
name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: ACME_TOKEN
connection:
  extra_headers:
    attribute: headers
    environment: ACME_HEADERS
extensions:
  fallback_credentials: true
  safeguards:
    '*':
    - empty_lists
    - duplicates
    - renewed_secrets
    - unmanaged_values
    - existing_objects
    - absence
    - known_outcomes
resources:
  acme_bed:
    at: /gardens/{garden}/plantings/beds
    attributes:
      bed:
        wire: bed
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: identity.path_parameter
          because: it fills the path parameter `{bed}`
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      garden:
        wire: garden
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{garden}`
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: sent.echoed
          because: a full update may erase what it omits
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.list_key
          because: it tells the object from the others in its list
    operations:
      create:
        method: POST
        path: /gardens/{garden}/plantings/beds/{bed}
        path_parameters:
          bed: bed
          garden: garden
        body: by_method
      read:
        method: GET
        path: /gardens/{garden}/plantings/beds/{bed}
        path_parameters:
          bed: bed
          garden: garden
        body: by_method
        among:
          name: name
      delete:
        method: DELETE
        path: /gardens/{garden}/plantings/beds/{bed}
        path_parameters:
          bed: bed
          garden: garden
        body:
          only:
          - colour
          - id
          - name
    import:
    - garden
    - bed
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gardens/{garden}/plantings/beds/{bed}` is one item of a collection'
    - rule: create.post_item
      because: '`POST /gardens/{garden}/plantings/beds/{bed}` scores 7: POST on the item (7)'
    - rule: read.get_item
      because: '`GET /gardens/{garden}/plantings/beds/{bed}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`POST /gardens/{garden}/plantings/beds/{bed}` scores 6: POST on the item with 3 of the create''s 3 fields (6)'
    - rule: delete.item
      because: '`DELETE /gardens/{garden}/plantings/beds/{bed}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.fields
      because: '`/0` has 2 of the request''s 2 fields; runner-up the root has 0 of the request''s 2 fields'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`garden` fills `{garden}`'
    - rule: identity.path_parameter
      because: '`bed` fills `{bed}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
