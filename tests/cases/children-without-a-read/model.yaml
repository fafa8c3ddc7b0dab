name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_barn:
    at: /barns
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
          because: it fills the path parameter `{barn_id}`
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
      size:
        wire: size
        kind: integer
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
        path: /barns
        body: by_method
      read:
        method: GET
        path: /barns/{barn_id}
        path_parameters:
          barn_id: id
        body: by_method
      delete:
        method: DELETE
        path: /barns/{barn_id}
        path_parameters:
          barn_id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/barns/{barn_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /barns` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /barns/{barn_id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /barns/{barn_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`barn` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{barn_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_barn:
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
    attributes: acme_barn
    read:
      method: GET
      path: /barns/{barn_id}
      path_parameters:
        barn_id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
candidates:
  alarm:
    at: /barns/{barn_id}/alarms/{alarm_id}
    doubts:
    - rule: create.missing
      because: '`POST /barns/{barn_id}/alarms` returns the parent, so the `{alarm_id}` of a new object is unknown and a destroy would leave it'
      confidence: low
    confirmed_by: unknown
  bell:
    at: /barns/{barn_id}/bells
    doubts:
    - rule: create.unread
      because: '`POST /barns/{barn_id}/bells` creates objects that no operation reads or lists'
      confidence: low
      alternatives:
      - 'create: POST /barns/{barn_id}/bells'
    - rule: read.nothing
      because: no operation reads it, so drift goes unnoticed
      confidence: medium
  label:
    at: /barns/{barn_id}/labels/{label_uuid}
    doubts:
    - rule: create.needs_entry
      because: the response of `POST /barns/{barn_id}/labels` has no schema with properties; its entry assumes that it has the `label_uuid`, and replaces the object at each change
      confidence: low
    confirmed_by:
      entry: '{create: "POST /barns/{barn_id}/labels", skip: [read, update], delete: "DELETE /barns/{barn_id}/labels/{label_uuid}", id: /uuid}'
  recipe:
    at: /recipes
    doubts:
    - rule: create.untracked
      because: '`GET /recipes/{uuid}` needs `uuid`, but it cannot be configured and `POST /recipes` documents no JSON response, so a new object may be orphaned'
      confidence: low
      alternatives:
      - 'create: POST /recipes'
    - rule: read.assumed
      because: '`GET /recipes/{uuid}` has no response schema, so that of the create is assumed'
      confidence: medium
      alternatives:
      - 'read: GET /recipes/{uuid}'
      - 'read: {unwrap: data, undocumented: true}'
    - rule: create.needs_entry
      because: the response of `POST /recipes` has no schema with properties; its entry assumes that it has the `uuid`
      confidence: medium
    confirmed_by:
      entry: '{create: POST /recipes, read: "GET /recipes/{uuid}", update: "PATCH /recipes/{uuid}", delete: "DELETE /recipes/{uuid}", id: /uuid}'
skipped:
- subject: /barns/{barn_id}/alarms/{alarm_id}
  reason: 'neither resource nor data source: `POST /barns/{barn_id}/alarms` returns the parent, so the `{alarm_id}` of a new object is unknown and a destroy would leave it'
- subject: /barns/{barn_id}/bells/{bell_id}
  reason: 'neither resource nor data source: confidence is low, because `POST /barns/{barn_id}/bells` creates objects that no operation reads or lists; `bell: /barns/{barn_id}/bells` under `resources` confirms it'
- subject: /barns/{barn_id}/labels/{label_uuid}
  reason: 'neither resource nor data source: no operation reads it'
- subject: /recipes/{uuid}
  reason: 'neither resource nor data source: confidence is low, because `GET /recipes/{uuid}` needs `uuid`, but it cannot be configured and `POST /recipes` documents no JSON response, so a new object may be orphaned; `gen explain recipe` shows what the mapping needs'
- subject: DELETE /barns/{barn_id}/alarms/{alarm_id}
  reason: '`alarm` cannot be a resource: confidence is low, because `POST /barns/{barn_id}/alarms` returns the parent, so the `{alarm_id}` of a new object is unknown and a destroy would leave it; `gen explain alarm` shows what the mapping needs'
- subject: DELETE /barns/{barn_id}/bells/{bell_id}
  reason: '`bell` cannot be a resource: confidence is low, because `POST /barns/{barn_id}/bells` creates objects that no operation reads or lists; `bell: /barns/{barn_id}/bells` under `resources` confirms it'
- subject: DELETE /barns/{barn_id}/labels/{label_uuid}
  reason: '`label` cannot be a resource: confidence is low, because the response of `POST /barns/{barn_id}/labels` has no schema with properties; its entry assumes that it has the `label_uuid`, and replaces the object at each change; `gen explain label` shows what the mapping needs'
- subject: DELETE /recipes/{uuid}
  reason: '`recipe` cannot be a resource: confidence is low, because `GET /recipes/{uuid}` needs `uuid`, but it cannot be configured and `POST /recipes` documents no JSON response, so a new object may be orphaned; `gen explain recipe` shows what the mapping needs'
- subject: GET /barns/{barn_id}/labels
  reason: the response of its GET has no JSON schema
- subject: GET /recipes
  reason: the response of its GET has no JSON schema
- subject: GET /recipes/{uuid}
  reason: the response of its GET has no JSON schema
- subject: PATCH /barns/{barn_id}/labels
  reason: '`label` cannot be a resource: no operation reads it'
- subject: PATCH /recipes/{uuid}
  reason: '`recipe` cannot be a resource: confidence is low, because `GET /recipes/{uuid}` needs `uuid`, but it cannot be configured and `POST /recipes` documents no JSON response, so a new object may be orphaned; `gen explain recipe` shows what the mapping needs'
- subject: POST /barns/{barn_id}/alarms
  reason: '`alarm` cannot be a resource: `POST /barns/{barn_id}/alarms` returns the parent, so the `{alarm_id}` of a new object is unknown and a destroy would leave it'
- subject: POST /barns/{barn_id}/bells
  reason: '`bell` cannot be a resource: confidence is low, because `POST /barns/{barn_id}/bells` creates objects that no operation reads or lists; `bell: /barns/{barn_id}/bells` under `resources` confirms it'
- subject: POST /barns/{barn_id}/labels
  reason: '`label` cannot be a resource: confidence is low, because the response of `POST /barns/{barn_id}/labels` has no schema with properties; its entry assumes that it has the `label_uuid`, and replaces the object at each change; `gen explain label` shows what the mapping needs'
- subject: POST /barns/{barn_id}/sweep
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
- subject: POST /recipes
  reason: '`recipe` cannot be a resource: confidence is low, because `GET /recipes/{uuid}` needs `uuid`, but it cannot be configured and `POST /recipes` documents no JSON response, so a new object may be orphaned; `gen explain recipe` shows what the mapping needs'
