name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_check:
    at: /checks
    description: Check Create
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
      memo:
        wire: memo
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
        path: /checks
        body: by_method
      read:
        method: GET
        path: /checks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /checks/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/checks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /checks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /checks/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /checks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`check` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
  acme_list:
    at: /lists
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
      memo:
        wire: memo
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
        path: /lists
        body: by_method
      read:
        method: GET
        path: /lists/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /lists/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lists/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lists` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /lists/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /lists/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`list` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_server:
    at: /servers
    description: Launch a server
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
      memo:
        wire: memo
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
        path: /servers
        body: by_method
      read:
        method: GET
        path: /servers/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /servers/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/servers/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /servers` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /servers/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /servers/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`server` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_check:
    description: Check Create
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
    attributes: acme_check
    read:
      method: GET
      path: /checks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
  acme_list:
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
    attributes: acme_list
    read:
      method: GET
      path: /lists/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_server:
    description: Launch a server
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
    attributes: acme_server
    read:
      method: GET
      path: /servers/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
candidates:
  payroll:
    at: /payrolls
    doubts:
    - rule: create.harmful
      because: '`POST /payrolls` is described as an action ("submit"), not a create'
      confidence: low
      alternatives:
      - 'create: POST /payrolls'
  petition:
    at: /petitions
    doubts:
    - rule: create.harmful
      because: '`POST /petitions` is described as an action ("erase"), not a create'
      confidence: low
      alternatives:
      - 'create: POST /petitions'
  settlement:
    at: /settlements
    doubts:
    - rule: create.harmful
      because: '`POST /settlements` is described as an action ("pay"), not a create'
      confidence: low
      alternatives:
      - 'create: POST /settlements'
skipped:
- subject: /payrolls/{id}
  reason: 'no resource: confidence is low, because `POST /payrolls` is described as an action ("submit"), not a create; `payroll: /payrolls` under `resources` confirms it'
- subject: /petitions/{id}
  reason: 'no resource: confidence is low, because `POST /petitions` is described as an action ("erase"), not a create; `petition: /petitions` under `resources` confirms it'
- subject: /settlements/{id}
  reason: 'no resource: confidence is low, because `POST /settlements` is described as an action ("pay"), not a create; `settlement: /settlements` under `resources` confirms it'
- subject: DELETE /payrolls/{id}
  reason: '`payroll` cannot be a resource: confidence is low, because `POST /payrolls` is described as an action ("submit"), not a create; `payroll: /payrolls` under `resources` confirms it'
- subject: DELETE /petitions/{id}
  reason: '`petition` cannot be a resource: confidence is low, because `POST /petitions` is described as an action ("erase"), not a create; `petition: /petitions` under `resources` confirms it'
- subject: DELETE /settlements/{id}
  reason: '`settlement` cannot be a resource: confidence is low, because `POST /settlements` is described as an action ("pay"), not a create; `settlement: /settlements` under `resources` confirms it'
- subject: GET /payrolls/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /petitions/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /settlements/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: POST /payrolls
  reason: '`payroll` cannot be a resource: confidence is low, because `POST /payrolls` is described as an action ("submit"), not a create; `payroll: /payrolls` under `resources` confirms it'
- subject: POST /petitions
  reason: '`petition` cannot be a resource: confidence is low, because `POST /petitions` is described as an action ("erase"), not a create; `petition: /petitions` under `resources` confirms it'
- subject: POST /settlements
  reason: '`settlement` cannot be a resource: confidence is low, because `POST /settlements` is described as an action ("pay"), not a create; `settlement: /settlements` under `resources` confirms it'
