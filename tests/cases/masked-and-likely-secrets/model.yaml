# note[G307]: 6 attributes of `lamp` may be secrets, and Terraform shows them
#   --> openapi.yaml:30:9
#    |
# 30 |         cookie: {type: [string, "null"]}
#    |         ^^^^^^ `cookie`
#    |
#   ::: openapi.yaml:23:9
#    |
# 23 |         dsn: {type: [string, "null"], example: "<redacted>"}
#    |         --- `dsn`
#    |
#   ::: openapi.yaml:31:9
#    |
# 31 |         hook: {type: [string, "null"], description: Secret used for signing.}
#    |         ---- `hook`
#    |
#   ::: openapi.yaml:28:9
#    |
# 28 |         note: {type: [string, "null"], description: Is sensitive to light. Keep it secret.}
#    |         ---- `note`
#    |
#   ::: openapi.yaml:24:9
#    |
# 24 |         routing_key: {type: [string, "null"]}
#    |         ----------- `routing_key`
#    |
#    = help: write `cookie: {sensitive: true}` in the mapping under `resources: lamp: attributes:` to hide it, or `{sensitive: false}` if it is none; the others are `tokens`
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
      boot_size:
        wire: boot_size
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
      cookie:
        wire: cookie
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      dsn:
        wire: dsn
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        example:
          string: <redacted>
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: returned.masked
          because: answers show a mask in its place, so what was configured is kept
      groups:
        wire: groups
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
      hook:
        wire: hook
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        description: Secret used for signing.
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      hook_id:
        wire: hook_id
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        description: The secret to use.
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
      max_tokens:
        wire: max_tokens
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      note:
        wire: note
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        description: Is sensitive to light. Keep it secret.
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      pass_code:
        wire: pass_code
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: returned.masked
          because: answers show a mask in its place, so what was configured is kept
        - rule: sensitive.format
          because: the document calls it a password
      pin:
        wire: pin
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: mapping.attribute
          because: the mapping says so
      routing_key:
        wire: routing_key
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      script:
        wire: script
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
        - rule: sensitive.write_only
          because: the document marks it as write-only
      token_kind:
        wire: token_kind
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
      tokens:
        wire: tokens
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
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
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 14 of the create''s 14 fields (8)'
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
