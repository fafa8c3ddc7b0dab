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
          because: it is part of the path and of no body
        - rule: parent.path_parameter
          because: '`{bedId}` of the path is filled from it'
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{labelId}` of the path is filled from it'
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
          because: the request that makes the object requires it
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
      because: no call reads one, and `GET /beds/{bedId}/labels` lists all of them
    - rule: identity.find
      because: the answer to a create need not tell the id, and `GET /beds/{bedId}/labels` lists objects with their `name`
    - rule: read.unwrap
      because: the response is an envelope around `/labels`
    - rule: parent.path_parameter
      because: '`bed_id` fills `{bedId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{labelId}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /beds/{bedId}/labels` tell which objects they are
data_sources:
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
