name: nursery
registry: acme/nursery
version: 0.1.0
title: Nursery
endpoint:
  default: ''
  environment: NURSERY_ENDPOINT
resources:
  nursery_plant:
    at: /plant
    description: A new plant
    attributes:
      colour:
        wire: colour
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      id:
        wire: id
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: identity.path_parameter
          because: it fills the path parameter `{plantId}`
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
        path: /plant
        body: by_method
      read:
        method: GET
        path: /plant/{plantId}
        path_parameters:
          plantId: id
        body: by_method
      update:
        method: PUT
        path: /plant
        body: by_method
        always:
        - id
      delete:
        method: DELETE
        path: /plant/{plantId}
        path_parameters:
          plantId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plant/{plantId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plant` scores 12: POST on the collection (10), named as a create (+2); runner-up `POST /plant/{plantId}` scores 3: POST on the item (7), described as an update (-4)'
    - rule: read.get_item
      because: '`GET /plant/{plantId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /plant/{plantId}` scores 10: DELETE on the item (10)'
    - rule: update.evidence
      because: '`PUT /plant` scores 12: same collection (10), named for this step (+1), accepts 2 of the create''s 3 fields (+1)'
    - rule: name.noun
      because: '`plant` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{plantId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  nursery_plant:
    description: A new plant
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: nursery_plant
    read:
      method: GET
      path: /plant/{plantId}
      path_parameters:
        plantId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
skipped:
- subject: POST /plant/{plantId}
  reason: no resource uses this POST; the mapping can assign it to one
