name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_asset:
    at: /assets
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
        path: /assets
        query:
          size:
            attribute: size
        body: none
      read:
        method: GET
        path: /assets/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /assets/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: update.unused
      because: every change replaces the object, although there is `PUT /assets/{id}`
      confidence: medium
      alternatives:
      - 'skip: [update]'
    reasons:
    - rule: group.item
      because: '`/assets/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /assets` scores 6: POST without a body on the collection (4), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /assets/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /assets/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`asset` is the last noun of its path'
    - rule: request.query_values
      because: 'the create takes the object''s values in its query; `create: {body: none}` turns this off'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_asset:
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
    attributes: garden_asset
    read:
      method: GET
      path: /assets/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_label:
    lookup: one
    arguments:
      key:
        wire: key
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes:
      key:
        wire: key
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
      path: /labels
      body: by_method
      among:
        key: key
    reasons:
    - rule: data_source.search.name
      because: '`GET /labels` returns the `key` of all objects'
  garden_labels:
    lookup:
      many: labels
    arguments: {}
    attributes:
      key:
        wire: key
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
      path: /labels
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
candidates:
  label:
    at: /labels/{key}
    doubts:
    - rule: create.missing
      because: no operation was found that creates the objects at `/labels/{key}`
      confidence: low
    confirmed_by: unknown
skipped:
- subject: /labels
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: DELETE /labels/{key}
  reason: '`label` cannot be a resource: confidence is low, because no operation was found that creates the objects at `/labels/{key}`; `gen explain label` shows what the mapping needs'
- subject: PUT /assets/{id}
  reason: no resource uses this PUT; the mapping can assign it to one
