name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_desk:
    at: /desks
    description: Desks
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
    operations:
      create:
        method: POST
        path: /desks
        body: by_method
      read:
        method: GET
        path: /desks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /desks/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/desks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /desks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /desks/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /desks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`desk` is the last noun of its path'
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
  acme_note:
    at: /notes
    description: A note to an existing team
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
      team_id:
        wire: teamId
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the create's path parameter `{teamId}`
    operations:
      create:
        method: POST
        path: /teams/{teamId}/notes
        path_parameters:
          teamId: team_id
        body: by_method
      read:
        method: GET
        path: /notes/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /notes/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: create.elsewhere
      because: '`POST /teams/{teamId}/notes` is not a POST on the item''s collection'
      confidence: medium
      alternatives:
      - 'create: POST /teams/{teamId}/notes'
    reasons:
    - rule: group.item
      because: '`/notes/{id}` is one item of a collection'
    - rule: create.elsewhere
      because: '`POST /teams/{teamId}/notes` scores 7: a path with the same noun (5), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /notes/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /notes/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`note` is the last noun of its path'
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
  acme_desk:
    description: Desks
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
    attributes: acme_desk
    read:
      method: GET
      path: /desks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
  acme_note:
    description: A note to an existing team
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
    attributes: acme_note
    read:
      method: GET
      path: /notes/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
candidates:
  board:
    at: /boards/{id}
    doubts:
    - rule: create.missing
      because: no operation was found that creates the objects at `/boards/{id}`
      confidence: low
    confirmed_by: unknown
  epic:
    at: /epics
    doubts:
    - rule: create.harmful
      because: '`POST /epics` is described as an action ("archive"), not a create'
      confidence: low
      alternatives:
      - 'create: POST /epics'
  field:
    at: /fields/{id}
    doubts:
    - rule: create.missing
      because: no operation was found that creates the objects at `/fields/{id}`
      confidence: low
    confirmed_by: unknown
  label:
    at: /labels/{id}
    doubts:
    - rule: create.missing
      because: no operation was found that creates the objects at `/labels/{id}`
      confidence: low
    confirmed_by: unknown
  user:
    at: /users
    doubts:
    - rule: create.harmful
      because: '`POST /groups/{groupId}/users` links an object that exists already, which a destroy would delete'
      confidence: low
      alternatives:
      - 'create: POST /groups/{groupId}/users'
skipped:
- subject: /epics/{id}
  reason: 'no resource: confidence is low, because `POST /epics` is described as an action ("archive"), not a create; `epic: /epics` under `resources` confirms it'
- subject: /users/{id}
  reason: 'no resource: confidence is low, because `POST /groups/{groupId}/users` links an object that exists already, which a destroy would delete; `user: /users` under `resources` confirms it'
- subject: DELETE /boards/{id}
  reason: '`board` cannot be a resource: confidence is low, because no operation was found that creates the objects at `/boards/{id}`; `gen explain board` shows what the mapping needs'
- subject: DELETE /epics/{id}
  reason: '`epic` cannot be a resource: confidence is low, because `POST /epics` is described as an action ("archive"), not a create; `epic: /epics` under `resources` confirms it'
- subject: DELETE /fields/{id}
  reason: '`field` cannot be a resource: confidence is low, because no operation was found that creates the objects at `/fields/{id}`; `gen explain field` shows what the mapping needs'
- subject: DELETE /labels/{id}
  reason: '`label` cannot be a resource: confidence is low, because no operation was found that creates the objects at `/labels/{id}`; `gen explain label` shows what the mapping needs'
- subject: DELETE /users/{id}
  reason: '`user` cannot be a resource: confidence is low, because `POST /groups/{groupId}/users` links an object that exists already, which a destroy would delete; `user: /users` under `resources` confirms it'
- subject: GET /boards/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /epics/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /fields/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /labels/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /users/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: POST /boards
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
- subject: POST /epics
  reason: '`epic` cannot be a resource: confidence is low, because `POST /epics` is described as an action ("archive"), not a create; `epic: /epics` under `resources` confirms it'
- subject: POST /fields
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
- subject: POST /groups/{groupId}/users
  reason: '`user` cannot be a resource: confidence is low, because `POST /groups/{groupId}/users` links an object that exists already, which a destroy would delete; `user: /users` under `resources` confirms it'
- subject: POST /labels
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
