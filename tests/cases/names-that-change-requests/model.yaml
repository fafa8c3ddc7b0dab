name: yard
registry: acme/yard
version: 0.1.0
title: Yard
endpoint:
  default: ''
  environment: YARD_ENDPOINT
resources:
  yard_gate:
    at: /gates
    attributes:
      colours:
        wire: colours
        kind:
          set: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        description: The colours in any order.
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.unordered
          because: its description says that the order does not matter
      enabled:
        wire: enabled
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        handling:
          may_default_to_true: true
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.flag
          because: removing it restores the server's default, or else false
        - rule: removal.may_default_to_true
          because: its name suggests that the server turns it on by default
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
      lock_version:
        wire: lock_version
        kind: integer
        presence: optional_computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        handling:
          lock_version: true
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: plan.touched_name
          because: servers set properties of this name on every update, although requests list it
        - rule: sent.lock_version
          because: its name is that of a version for optimistic locking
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
      password:
        wire: password
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        handling:
          kept_by: omission
        description: Omit it to keep the current password.
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.write_only
          because: the document marks it as write-only
        - rule: sent.kept_as_described
          because: the document says that an update keeps it if it is omitted
      policy_ids:
        wire: policy_ids
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: unordered
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.unordered
          because: servers often reorder collections of this name
    operations:
      create:
        method: POST
        path: /gates
        body: by_method
      read:
        method: GET
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gates/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gates` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gates/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gates/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /gates/{id}` scores 8: PUT on the item with 7 of the create''s 7 fields (8)'
    - rule: delete.item
      because: '`DELETE /gates/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`gate` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  yard_gate:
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
    attributes: yard_gate
    read:
      method: GET
      path: /gates/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
