# warning[G309]: the `invitation` object may be wrapped in `user` in the response of `GET /invitations/{id}`
#   --> openapi.yaml:38:129
#    |
# 38 | ...ype: object, properties: {id: {type: string}, user: {$ref: "#/components/schemas/Stored"}}}}}}}
#    |                                                  ^^^^ treated as an ordinary property
#    |
#    = help: if so, write `resources: {invitation: {read: {unwrap: user}}}` in the mapping; otherwise write `resources: {invitation: {read: {unwrap: ""}}}`
# warning[G309]: the `shed` object may be wrapped in `settings` in the response of `GET /sheds/{id}`
#   --> openapi.yaml:51:129
#    |
# 51 | ...e: object, properties: {id: {type: string}, settings: {$ref: "#/components/schemas/New"}}}}}}}
#    |                                                ^^^^^^^^ treated as an ordinary property
#    |
#    = help: if so, write `resources: {shed: {read: {unwrap: settings}}}` in the mapping; otherwise write `resources: {shed: {read: {unwrap: ""}}}`
name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
    attributes:
      colour:
        wire: colour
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
        unwraps: /payload
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /payload
      update:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{id}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.fields
      because: '`/payload` has 2 of the request''s 2 fields; runner-up the root has 0 of the request''s 2 fields'
    - rule: create.unwrap
      because: the response is an envelope around `/payload`
    - rule: read.unwrap
      because: the response is an envelope around `/payload`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_invitation:
    at: /invitations
    attributes:
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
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
        presence: required
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      user_id:
        wire: /user/id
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
        - rule: field.kept
          because: it is read from `user.id`
    operations:
      create:
        method: POST
        path: /invitations
        body: by_method
      read:
        method: GET
        path: /invitations/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /invitations/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /invitations/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    writes:
      read_only:
      - /user
    schema_version: 0
    doubts:
    - rule: read.partial
      because: '`GET /invitations/{id}` does not return most arguments, so drift in `colour`, `name` goes unnoticed'
      confidence: medium
      alternatives:
      - 'read: GET /invitations/{id}'
    reasons:
    - rule: group.item
      because: '`/invitations/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /invitations` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /invitations/{id}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /invitations/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /invitations/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /invitations/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`invitation` is the last noun of its path'
    - rule: unwrap.fields
      because: the root has 0 of the request's 2 fields; runner-up `/user` has 2 of the request's 2 fields, but it is named like another object
    - rule: attribute.omitted
      because: '`user` is left out: it is a copy of another object; `user: {ignore: false}` keeps it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: update.read_only
      because: updates do not send back the read-only `/user`
  garden_pond:
    at: /ponds
    attributes:
      colour:
        wire: colour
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
    operations:
      create:
        method: POST
        path: /ponds
        body: by_method
        unwraps: /0
      read:
        method: GET
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /0
      update:
        method: PUT
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ponds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ponds` scores 10: POST on the collection (10); runner-up `PUT /ponds/{id}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /ponds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /ponds/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /ponds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pond` is the last noun of its path'
    - rule: unwrap.fields
      because: '`/0` has 2 of the request''s 2 fields; runner-up the root has 0 of the request''s 2 fields'
    - rule: create.unwrap
      because: the response is an envelope around `/0`
    - rule: read.unwrap
      because: the response is an envelope around `/0`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_shed:
    at: /sheds
    attributes:
      colour:
        wire: /settings/colour
        sent_at: /colour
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
        - rule: field.section
          because: responses have it at `settings.colour`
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
        wire: /settings/name
        sent_at: /name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.section
          because: responses have it at `settings.name`
    operations:
      create:
        method: POST
        path: /sheds
        body: by_method
      read:
        method: GET
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /sheds/{id}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /sheds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /sheds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: unwrap.fields
      because: the root has 0 of the request's 2 fields; runner-up `/settings` has 2 of the request's 2 fields, but it is a section of the object
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_bed:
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /payload
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_invitation:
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
    attributes: garden_invitation
    read:
      method: GET
      path: /invitations/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_pond:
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
    attributes: garden_pond
    read:
      method: GET
      path: /ponds/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /0
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_shed:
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
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: garden_invitation
  reason: '`user` is left out: it is a copy of another object; `user: {ignore: false}` keeps it'
  deliberate: true
