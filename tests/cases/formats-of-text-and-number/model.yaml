# note[G308]: `kind` has the format `uuid` and the enum `"a"`
#   --> openapi.yaml:29:60
#    |
# 29 |         kind: {type: [string, "null"], format: uuid, enum: [a, b]}
#    |                                                            ^ has another form
#    |
#    = help: correct one of them; until then any value is accepted, as its plain type says
# note[G308]: `until` has the format `date` and the example `"next spring"`
#   --> openapi.yaml:24:64
#    |
# 24 |         until: {type: [string, "null"], format: date, example: next spring}
#    |                                                                ^^^^^^^^^^^ has another form
#    |
#    = help: correct one of them; until then any value is accepted, as its plain type says
name: desk
registry: acme/desk
version: 0.1.0
title: Desk
endpoint:
  default: ''
  environment: DESK_ENDPOINT
resources:
  desk_lamp:
    at: /lamps
    attributes:
      bought:
        wire: bought
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: timestamp
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: format.date-time
          because: many servers also take times without a zone or with a space, so only instants are compared
      every:
        wire: every
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality:
          form: duration
        description: The API's default is `30`.
        reasons:
        - rule: presence.server_default
          because: the document names a default, which the server fills in
        - rule: format.duration
          because: documents mean ISO 8601 or Go's spelling by it, so only lengths are compared
      hosts:
        wire: hosts
        kind:
          set: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: ipv4
        validators:
        - form: ipv4
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: format.ipv4
          because: an address has a fixed grammar
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
      key_file:
        wire: key_file
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: base64
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: format.byte
          because: tools put it on plain text too, so only bytes are compared
      kind:
        wire: kind
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - a
          - b
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      level:
        wire: level
        kind: number
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: float32
        validators:
        - at_least: '0'
        - less_than: '1.5'
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      odd:
        wire: odd
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      routes:
        wire: routes
        kind:
          map: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: cidr
        validators:
        - form: cidr
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: format.cidr
          because: a range has a fixed grammar; a single address passes too
      serial:
        wire: serial
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: uuid
        validators:
        - form: uuid
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: format.uuid
          because: 32 digits in one of a few spellings, which all servers read alike
      settings_text:
        wire: settings_text
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: json
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: format.json
          because: it is text of JSON, of which the spelling has no meaning
      since:
        wire: since
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality:
          form: date
        example:
          string: 2024-05-01
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: format.date
          because: many servers also take a time of that day, so only days are compared
      tally:
        wire: tally
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - at_least: '1'
        - form: int32
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      until:
        wire: until
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: next spring
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
    operations:
      create:
        method: POST
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /lamps/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /lamps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 13 of the create''s 13 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  desk_lamp:
    lookup: one
    arguments:
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: desk_lamp
    read:
      method: GET
      path: /lamps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
