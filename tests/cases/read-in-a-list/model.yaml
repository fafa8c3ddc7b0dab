name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_label:
    at: /beds/{bedId}/labels
    attributes:
      bed_id:
        wire: bedId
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
          because: it fills the path parameter `{bedId}`
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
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
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{labelId}`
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
        path: /beds/{bedId}/labels
        path_parameters:
          bedId: bed_id
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}/labels
        path_parameters:
          bedId: bed_id
        body: by_method
        unwraps: /labels
        among:
          id: id
      update:
        method: PUT
        path: /beds/{bedId}/labels/{labelId}
        path_parameters:
          bedId: bed_id
          labelId: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{bedId}/labels/{labelId}
        path_parameters:
          bedId: bed_id
          labelId: id
        body: by_method
      list:
        method: GET
        path: /beds/{bedId}/labels
        path_parameters:
          bedId: bed_id
        body: by_method
        unwraps: /labels
    import:
    - bed_id
    - id
    on_destroy: delete
    find:
      method: GET
      path: /beds/{bedId}/labels
      path_parameters:
        bedId: bed_id
      body: by_method
      unwraps: /labels
      among:
        name: name
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /beds/{bedId}/labels` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /beds/{bedId}/labels"}'
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}/labels/{labelId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds/{bedId}/labels` scores 10: POST on the collection (10); runner-up `PUT /beds/{bedId}/labels/{labelId}` scores 8: PUT on the item (8)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}/labels/{labelId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}/labels/{labelId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds/{bedId}/labels` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`label` is the last noun of its path'
    - rule: read.list
      because: no operation reads a single object, and `GET /beds/{bedId}/labels` lists all of them
    - rule: identity.find
      because: the create response may lack the id, and `GET /beds/{bedId}/labels` lists objects with their `name`
    - rule: read.unwrap
      because: the response is an envelope around `/labels`
    - rule: parent.path_parameter
      because: '`bed_id` fills `{bedId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{labelId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds/{bedId}/labels` contain the ids of their objects
data_sources:
  garden_label:
    lookup: one
    arguments:
      bed_id:
        wire: bedId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes:
      colour:
        wire: colour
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
      path: /beds/{bedId}/labels
      path_parameters:
        bedId: bed_id
      body: by_method
      unwraps: /labels
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /beds/{bedId}/labels` returns the `name` of all objects'
  garden_labels:
    lookup:
      many: labels
    arguments:
      bed_id:
        wire: bedId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
      colour:
        wire: colour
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
      path: /beds/{bedId}/labels
      path_parameters:
        bedId: bed_id
      body: by_method
      unwraps: /labels
    reasons:
    - rule: data_source.list
      because: the collection can be listed
