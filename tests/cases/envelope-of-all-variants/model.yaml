name: acme
registry: acme/acme
version: 0.1.0
title: Acme API
endpoint:
  default: http://127.0.0.1:1
  environment: ACME_ENDPOINT
resources:
  acme_kiln:
    at: /kilns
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
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      note:
        wire: note
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
    operations:
      create:
        method: POST
        path: /kilns
        body: by_method
        wraps: kiln
        unwraps: /kiln
      read:
        method: GET
        path: /kilns/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /kiln
      update:
        method: PATCH
        path: /kilns/{id}
        path_parameters:
          id: id
        body: by_method
        wraps: kiln
        unwraps: /kiln
      delete:
        method: DELETE
        path: /kilns/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/kilns/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /kilns` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /kilns/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /kilns/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /kilns/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`kiln` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `kiln`
    - rule: create.unwrap
      because: the response is an envelope around `/kiln`
    - rule: read.unwrap
      because: the response is an envelope around `/kiln`
    - rule: update.wrap
      because: the request is an envelope around `kiln`
    - rule: update.unwrap
      because: the response is an envelope around `/kiln`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`create` is `e712a8a7`, `update` is `e712a8a7`'
data_sources:
  acme_kiln:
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
    attributes: acme_kiln
    read:
      method: GET
      path: /kilns/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /kiln
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
