name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
data_sources:
  acme_program:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      uuid:
        wire: uuid
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - name
    attributes:
      git_repository:
        wire: git_repository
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
      id:
        wire: id
        kind: integer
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
      image_name:
        wire: image_name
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
      name:
        wire: name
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
      status:
        wire: status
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
      uuid:
        wire: uuid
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
      path: /programs/{uuid}
      path_parameters:
        uuid: uuid
      body: by_method
    search:
      list:
        method: GET
        path: /programs
        body: by_method
      by:
      - name
    reasons:
    - rule: group.item
      because: '`/programs/{uuid}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /programs/{uuid}` scores 10: GET on the item (10); runner-up `GET /programs` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /programs/{uuid}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /programs` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`program` is the last noun of its path'
    - rule: data_source.search.name
      because: '`GET /programs` returns the `name` of all objects'
  acme_programs:
    lookup:
      many: programs
    arguments: {}
    attributes:
      git_repository:
        wire: git_repository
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
      id:
        wire: id
        kind: integer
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
      image_name:
        wire: image_name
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
      name:
        wire: name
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
      status:
        wire: status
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
      uuid:
        wire: uuid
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
      path: /programs
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
candidates:
  prebuilt_program:
    at: /programs/{uuid}
    doubts:
    - rule: create.needs_entry
      because: '`POST /programs/prebuilt` is one of several creates of the objects at `/programs/{uuid}`'
      confidence: low
    confirmed_by:
      entry: '{create: POST /programs/prebuilt, read: "GET /programs/{uuid}", update: "PATCH /programs/{uuid}", delete: "DELETE /programs/{uuid}"}'
  public_program:
    at: /programs/{uuid}
    doubts:
    - rule: create.needs_entry
      because: '`POST /programs/public` is one of several creates of the objects at `/programs/{uuid}`'
      confidence: low
    confirmed_by:
      entry: '{create: POST /programs/public, read: "GET /programs/{uuid}", update: "PATCH /programs/{uuid}", delete: "DELETE /programs/{uuid}"}'
skipped:
- subject: /programs/{uuid}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: DELETE /programs/{uuid}
  reason: '`prebuilt_program` cannot be a resource: confidence is low, because `POST /programs/prebuilt` is one of several creates of the objects at `/programs/{uuid}`; `gen explain prebuilt_program` shows what the mapping needs'
- subject: PATCH /programs/{uuid}
  reason: '`prebuilt_program` cannot be a resource: confidence is low, because `POST /programs/prebuilt` is one of several creates of the objects at `/programs/{uuid}`; `gen explain prebuilt_program` shows what the mapping needs'
- subject: POST /programs/prebuilt
  reason: '`prebuilt_program` cannot be a resource: confidence is low, because `POST /programs/prebuilt` is one of several creates of the objects at `/programs/{uuid}`; `gen explain prebuilt_program` shows what the mapping needs'
- subject: POST /programs/public
  reason: '`public_program` cannot be a resource: confidence is low, because `POST /programs/public` is one of several creates of the objects at `/programs/{uuid}`; `gen explain public_program` shows what the mapping needs'
