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
      badge:
        wire: badge
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      code:
        wire: code
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - badge
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: together.exactly_one
          because: each form of the object requires another one of them, and it has one form
      from:
        wire: from
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - requires:
          - till
          - zone
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: together.requires
          because: the document requires others with it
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
      mail:
        wire: mail
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: together.at_least_one
          because: each form of the object requires another one of them
      phone:
        wire: phone
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: mapping.attribute
          because: the mapping says so
      plain:
        wire: plain
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
        - rule: together.conflicts
          because: the document forbids others with it
      till:
        wire: to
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
      zone:
        wire: zone
        kind: string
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
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 9 of the create''s 9 fields (8)'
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
