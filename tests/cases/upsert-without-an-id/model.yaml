name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_link:
    at: /links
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
      region:
        wire: region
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
      secret_key:
        wire: secretKey
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: sensitive.name
          because: its name suggests a secret
      vendor:
        wire: vendor
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.upsert_key
          because: with another value, the update would write a second object
    operations:
      create:
        method: PUT
        path: /links
        body: by_method
      read:
        method: GET
        path: /links
        body: by_method
        unwraps: /data
        among:
          id: id
      update:
        method: PUT
        path: /links
        body: by_method
      delete:
        method: DELETE
        path: /links/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /links
        body: by_method
        unwraps: /data
    import:
    - id
    on_destroy: delete
    find:
      method: GET
      path: /links
      body: by_method
      unwraps: /data
      among:
        vendor: vendor
    on_conflict: error
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /links` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /links"}'
    reasons:
    - rule: create.evidence
      because: '`PUT /links` creates the `link` and yields the `id` that its other operations need'
    - rule: delete.evidence
      because: '`DELETE /links/{id}` scores 11: same collection (10), DELETE (+1)'
    - rule: list.evidence
      because: '`GET /links` scores 10: same collection (10)'
    - rule: name.noun
      because: '`link` is the last noun of its path'
    - rule: update.upsert
      because: '`PUT /links` creates or updates the object with its key'
    - rule: read.list
      because: no operation reads a single object, and `GET /links` lists all of them
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /links` contain the ids of their objects
data_sources:
  acme_links:
    lookup:
      many: links
    arguments: {}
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
      region:
        wire: region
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
      vendor:
        wire: vendor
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
    read:
      method: GET
      path: /links
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.list
      because: the collection can be listed
