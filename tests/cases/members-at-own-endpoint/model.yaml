name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_crew:
    at: /crews
    attributes:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{name}`
      sailors:
        wire: /sailors/*
        kind:
          set: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: update.members
          because: '`POST /crews/{name}/sailors` adds an element, and `DELETE /crews/{name}/sailors` removes one'
    operations:
      create:
        method: POST
        path: /crews/{name}
        path_parameters:
          name: name
        body: by_method
      read:
        method: GET
        path: /crews/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /crews/{name}
        path_parameters:
          name: name
        body: by_method
      then:
      - when: either
        role: member
        call:
          method: POST
          path: /crews/{name}/sailors
          path_parameters:
            name: name
          body:
            fixed: '{"sailors":["{sailors.added}"]}'
      - when: either
        role: member
        call:
          method: DELETE
          path: /crews/{name}/sailors
          path_parameters:
            name: name
          body:
            fixed: '{"sailors":["{sailors.removed}"]}'
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/crews/{name}` is one item of a collection'
    - rule: create.association
      because: '`POST /crews/{name}` scores 4: a request without a body that a DELETE reverses (4)'
    - rule: read.get_item
      because: '`GET /crews/{name}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /crews/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`crew` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_crew:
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
    attributes: acme_crew
    read:
      method: GET
      path: /crews/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
candidates:
  crew_sailors:
    at: /crews/{name}/sailors
    doubts:
    - rule: create.unread
      because: '`POST /crews/{name}/sailors` creates objects that no operation reads or lists'
      confidence: low
      alternatives:
      - 'create: POST /crews/{name}/sailors'
    - rule: read.nothing
      because: no operation reads it, so drift goes unnoticed
      confidence: medium
skipped:
- subject: /crews/{name}/sailors
  reason: 'neither resource nor data source: confidence is low, because `POST /crews/{name}/sailors` creates objects that no operation reads or lists; `crew_sailors: /crews/{name}/sailors` under `resources` confirms it'
