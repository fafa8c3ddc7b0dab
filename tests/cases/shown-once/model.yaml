name: gate
registry: acme/gate
version: 0.1.0
title: Gate
endpoint:
  default: ''
  environment: GATE_ENDPOINT
resources:
  gate_key:
    at: /keys
    attributes:
      handout:
        wire: handout
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: never
        sensitive: true
        equality: exact
        description: What the owner is given.
        reasons:
        - rule: presence.shown_once
          because: only the create response has it, so Terraform keeps that value
        - rule: mapping.attribute
          because: the mapping sets `description`, `sensitive`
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
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      secret:
        wire: secret
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: never
        sensitive: true
        equality: exact
        description: Shown once.
        reasons:
        - rule: presence.shown_once
          because: only the create response has it, so Terraform keeps that value
        - rule: sensitive.name
          because: its name suggests a secret
    operations:
      create:
        method: POST
        path: /keys
        body: by_method
      read:
        method: GET
        path: /keys/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /keys/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /keys/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/keys/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /keys` scores 10: POST on the collection (10); runner-up `PUT /keys/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /keys/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /keys/{id}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /keys/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`key` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  gate_key:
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
    attributes: gate_key
    read:
      method: GET
      path: /keys/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
