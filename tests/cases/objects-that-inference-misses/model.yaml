name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_site:
    at: /sites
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
        path: /sites
        body: by_method
      read:
        method: GET
        path: /sites/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sites/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sites/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sites` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sites/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /sites/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`site` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_site:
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
    attributes: acme_site
    read:
      method: GET
      path: /sites/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
candidates:
  device:
    at: /devices/{id}
    doubts:
    - rule: create.missing
      because: no operation was found that creates the objects at `/devices/{id}`; its entry updates one that exists, and never deletes it
      confidence: low
    confirmed_by:
      entry: '{create: "PATCH /devices/{id}", read: "GET /devices/{id}", update: "PATCH /devices/{id}", on_conflict: adopt, on_destroy: forget}'
  logo:
    at: /logos/{id}
    doubts:
    - rule: create.needs_entry
      because: its GET returns a value that is not an object; its entry reads nothing
      confidence: low
    confirmed_by:
      entry: '{create: POST /logos, skip: [read], delete: "DELETE /logos/{id}"}'
  plot:
    at: /plot.one
    doubts:
    - rule: create.needs_entry
      because: the response of `POST /plot.create` has no schema with properties; its entry assumes that it has the `plotId`
      confidence: low
    confirmed_by:
      entry: '{create: POST /plot.create, read: {call: GET /plot.one, query: {plotId: "{id}"}}, delete: {call: POST /plot.remove, body: {plotId: "{id}"}}, id: /plotId, attributes: {id: {computed: true, from: plotId, undocumented: true}}}'
  session:
    at: /sessions/{id}
    doubts:
    - rule: create.missing
      because: no operation was found that creates the objects at `/sessions/{id}`
      confidence: low
    confirmed_by: unknown
  static_site:
    at: /sites/{id}
    doubts:
    - rule: create.needs_entry
      because: '`POST /sites/static` is one of several creates of the objects at `/sites/{id}`'
      confidence: low
    confirmed_by:
      entry: '{create: POST /sites/static, read: "GET /sites/{id}", delete: "DELETE /sites/{id}"}'
skipped:
- subject: /logos/{id}
  reason: 'neither resource nor data source: its GET returns a value that is not an object'
- subject: DELETE /devices/{id}
  reason: '`device` cannot be a resource: confidence is low, because no operation was found that creates the objects at `/devices/{id}`; its entry updates one that exists, and never deletes it; `gen explain device` shows what the mapping needs'
- subject: DELETE /events
  reason: no resource uses this DELETE; the mapping can assign it to one
- subject: DELETE /logos/{id}
  reason: '`logo` cannot be a resource: confidence is low, because its GET returns a value that is not an object; its entry reads nothing; `gen explain logo` shows what the mapping needs'
- subject: DELETE /sessions/{id}
  reason: '`session` cannot be a resource: confidence is low, because no operation was found that creates the objects at `/sessions/{id}`; `gen explain session` shows what the mapping needs'
- subject: GET /devices/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /events
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /logos/{id}
  reason: '`logo` cannot be a resource: confidence is low, because its GET returns a value that is not an object; its entry reads nothing; `gen explain logo` shows what the mapping needs'
- subject: GET /plot.one
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /sessions/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: PATCH /devices/{id}
  reason: '`device` cannot be a resource: confidence is low, because no operation was found that creates the objects at `/devices/{id}`; its entry updates one that exists, and never deletes it; `gen explain device` shows what the mapping needs'
- subject: POST /logos
  reason: '`logo` cannot be a resource: confidence is low, because its GET returns a value that is not an object; its entry reads nothing; `gen explain logo` shows what the mapping needs'
- subject: POST /plot.create
  reason: '`plot` cannot be a resource: confidence is low, because the response of `POST /plot.create` has no schema with properties; its entry assumes that it has the `plotId`; `gen explain plot` shows what the mapping needs'
- subject: POST /plot.remove
  reason: '`plot` cannot be a resource: confidence is low, because the response of `POST /plot.create` has no schema with properties; its entry assumes that it has the `plotId`; `gen explain plot` shows what the mapping needs'
- subject: POST /sites/static
  reason: '`static_site` cannot be a resource: confidence is low, because `POST /sites/static` is one of several creates of the objects at `/sites/{id}`; `gen explain static_site` shows what the mapping needs'
