name: lockwell
registry: acme/lockwell
version: 0.1.0
title: Keys API (beta)
endpoint:
  default: https://keys.lockwell.test/v1
  environment: LOCKWELL_ENDPOINT
resources:
  lockwell_key:
    at: /keys
    attributes:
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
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
      because: '`POST /keys` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /keys/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /keys/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`key` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  lockwell_key:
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
    attributes: lockwell_key
    read:
      method: GET
      path: /keys/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
