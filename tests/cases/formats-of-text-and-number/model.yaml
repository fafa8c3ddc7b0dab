# note[G308]: the enum `"a"` of `kind` does not match its format `uuid`
#   --> openapi.yaml:29:60
#    |
# 29 |         kind: {type: [string, "null"], format: uuid, enum: [a, b]}
#    |                                                            ^ does not match the format
#    |
#    = help: correct the enum or the format in the document; until then the format is not validated
# note[G308]: the example `"next spring"` of `until` does not match its format `date`
#   --> openapi.yaml:24:64
#    |
# 24 |         until: {type: [string, "null"], format: date, example: next spring}
#    |                                                                ^^^^^^^^^^^ does not match the format
#    |
#    = help: correct the example or the format in the document; until then the format is not validated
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
        reset: 'null'
        equality:
          form: timestamp
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: format.date-time
          because: many servers also accept times without a zone or with a space, so values are only compared as instants
      every:
        wire: every
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset:
          to:
            string: '30'
        equality:
          form: duration
        description: The API's default is `30`.
        reasons:
        - rule: presence.server_default
          because: the document specifies a default, which the server fills in
        - rule: removal.default
          because: removing it restores the documented default
        - rule: format.duration
          because: the format may mean ISO 8601 or Go syntax, so values are only compared as durations
      hosts:
        wire: hosts
        kind:
          set: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          form: ipv4
        validators:
        - form: ipv4
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: format.ipv4
          because: an IP address has a fixed syntax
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
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      key_file:
        wire: key_file
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          form: base64
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: format.byte
          because: the format is also used for plain text, so values are only compared as bytes
      kind:
        wire: kind
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - one_of:
          - a
          - b
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      level:
        wire: level
        kind: number
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          form: float32
        validators:
        - at_least: '0'
        - less_than: '1.5'
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      odd:
        wire: odd
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      routes:
        wire: routes
        kind:
          map: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          form: cidr
        validators:
        - form: cidr
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: format.cidr
          because: a CIDR range has a fixed syntax; a single address is also accepted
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
          because: the create request requires it
        - rule: format.uuid
          because: a UUID has 32 hex digits in a few equivalent notations
      settings_text:
        wire: settings_text
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: json
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: format.json
          because: it is a JSON string, so formatting is ignored
      since:
        wire: since
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality:
          form: date
        example:
          string: 2024-05-01
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: format.date
          because: many servers also accept a time of day, so values are only compared as dates
      tally:
        wire: tally
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - at_least: '1'
        - form: int32
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      until:
        wire: until
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        example:
          string: next spring
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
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
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /lamps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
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
      because: no status code or status property indicates an asynchronous operation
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
      because: it uses the read operation of the resource
