name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_gate:
    at: /gates
    attributes:
      code:
        wire: code
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required_default
          because: requests require it, and the document specifies a default
        - rule: mapping.attribute
          because: the mapping sets `sensitive`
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
          because: it fills the path parameter `{gateId}`
      mode:
        wire: mode
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        default:
          string: open
        reasons:
        - rule: presence.required_default
          because: requests require it, and the document specifies a default
      password:
        wire: password
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: default.public
          because: it is a secret, so its documented default is ignored
        - rule: presence.required
          because: the create request requires it
        - rule: sensitive.name
          because: its name suggests a secret
      secret_key:
        wire: secret_key
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: default.public
          because: it is a secret, so its documented default is ignored
        - rule: presence.server_default
          because: the document specifies a default, which the server fills in
        - rule: sensitive.name
          because: its name suggests a secret
      word:
        wire: word
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        default:
          string: open
        reasons:
        - rule: presence.required_default
          because: requests require it, and the document specifies a default
        - rule: mapping.attribute
          because: the mapping sets `default`, `sensitive`
    operations:
      create:
        method: POST
        path: /gates
        body: by_method
      read:
        method: GET
        path: /gates/{gateId}
        path_parameters:
          gateId: id
        body: by_method
      update:
        method: PUT
        path: /gates/{gateId}
        path_parameters:
          gateId: id
        body: by_method
      delete:
        method: DELETE
        path: /gates/{gateId}
        path_parameters:
          gateId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gates/{gateId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gates` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gates/{gateId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gates/{gateId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /gates/{gateId}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /gates/{gateId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`gate` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{gateId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_gate:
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
    attributes: garden_gate
    read:
      method: GET
      path: /gates/{gateId}
      path_parameters:
        gateId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
