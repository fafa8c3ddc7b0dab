# warning[G306]: no operation deletes `field`, so `terraform destroy` only removes it from the state
#  --> openapi.yaml:5:5
#   |
# 5 |     post:
#   |     ^^^^ objects created here are never deleted
#   |
#   = help: if that is intended, write `resources: {field: {on_destroy: forget}}` in the mapping; otherwise name the operation under `delete`
name: orchards
registry: acme/orchards
version: 0.1.0
title: Orchards
endpoint:
  default: ''
  environment: ORCHARDS_ENDPOINT
resources:
  orchards_field:
    at: /leased/fields
    description: A field
    attributes:
      active:
        wire: active
        kind: boolean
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
      leased:
        wire: leased
        kind: boolean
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
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: identity.path_parameter
          because: it fills the path parameter `{field}`
    operations:
      create:
        method: POST
        path: /leased/fields
        body: by_method
        unwraps: /data
      read:
        method: GET
        path: /fields/{field}
        path_parameters:
          field: name
        body: by_method
        unwraps: /data
      list:
        method: GET
        path: /fields
        body: by_method
        unwraps: /data
    import:
    - name
    on_destroy: forget
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{field}`, so `name` fills it
      confidence: medium
      alternatives:
      - 'id: name'
      - 'id: id'
    - rule: delete.none
      because: no operation deletes it
      confidence: medium
      alternatives:
      - 'on_destroy: forget'
    reasons:
    - rule: create.evidence
      because: '`POST /leased/fields` creates the `field` and yields the `field` that its other operations need'
    - rule: read.evidence
      because: '`GET /fields/{field}` scores 10: same noun and object (6), named for this step (+1), has the same response as the create (+2), GET (+1)'
    - rule: list.collection
      because: GET on the collection of the read
    - rule: name.noun
      because: '`field` is the last noun of its path'
    - rule: identity.candidates
      because: '`name` is a required argument; runner-up `id` is assigned by the server'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: update.none
      because: no operation is used to update it
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`name` fills `{field}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /fields` contain the ids of their objects
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  orchards_field:
    description: A field
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: orchards_field
    read:
      method: GET
      path: /fields/{field}
      path_parameters:
        field: name
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
  orchards_fields:
    description: List fields
    lookup:
      many: fields
    arguments: {}
    attributes:
      active:
        wire: active
        kind: boolean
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
      leased:
        wire: leased
        kind: boolean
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
    read:
      method: GET
      path: /fields
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.list
      because: the collection can be listed
