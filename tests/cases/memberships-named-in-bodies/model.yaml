name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_membership:
    at: /company/memberships
    attributes:
      email:
        wire: email
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
      role:
        wire: role
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - ADMIN
          - VIEWER
        reasons:
        - rule: presence.required
          because: the create request requires it
      user_id:
        wire: userId
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: on_create
        returned: always
        equality: exact
        handling:
          identifies: true
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: identity.key
          because: '`user_id` fills `userId` in the body of `DELETE /company/memberships`'
    operations:
      create:
        method: PUT
        path: /company/memberships
        body: by_method
      read:
        method: GET
        path: /company/memberships
        body: by_method
        unwraps: /memberships
        among:
          userId: user_id
      update:
        method: PUT
        path: /company/memberships
        body: by_method
        always:
        - user_id
      delete:
        method: DELETE
        path: /company/memberships
        body:
          fixed: '{"userId":"{user_id}"}'
      list:
        method: GET
        path: /company/memberships
        body: by_method
        unwraps: /memberships
    import:
    - user_id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /company/memberships` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /company/memberships"}'
    reasons:
    - rule: create.evidence
      because: '`PUT /company/memberships` creates the `membership` and yields the `userId` that its other operations need'
    - rule: delete.evidence
      because: '`DELETE /company/memberships` scores 11: same collection (10), DELETE (+1)'
    - rule: list.evidence
      because: '`GET /company/memberships` scores 10: same collection (10)'
    - rule: update.evidence
      because: '`PUT /company/memberships` scores 11: same collection (10), accepts 1 of the create''s 2 fields (+1)'
    - rule: name.noun
      because: '`membership` is the last noun of its path'
    - rule: read.list
      because: no operation reads a single object, and `GET /company/memberships` lists all of them
    - rule: identity.key
      because: '`user_id` fills `userId` in the body of `DELETE /company/memberships`'
    - rule: read.unwrap
      because: the response is an envelope around `/memberships`
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /company/memberships` contain the ids of their objects
data_sources:
  acme_membership:
    lookup: one
    arguments:
      email:
        wire: email
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes:
      email:
        wire: email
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
      role:
        wire: role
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
      user_id:
        wire: userId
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
      path: /company/memberships
      body: by_method
      unwraps: /memberships
      among:
        email: email
    reasons:
    - rule: data_source.search.name
      because: '`GET /company/memberships` returns the `email` of all objects'
    - rule: page.noun
      because: the document calls it `memberships`
  acme_memberships:
    lookup:
      many: memberships
    arguments: {}
    attributes:
      email:
        wire: email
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
      role:
        wire: role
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
      user_id:
        wire: userId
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
      path: /company/memberships
      body: by_method
      unwraps: /memberships
    reasons:
    - rule: data_source.list
      because: the collection can be listed
