name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_shelf:
    at: /shelves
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
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      labels:
        wire: labels
        kind:
          map: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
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
      spare:
        wire: spare
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      tags:
        wire: tags
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: unordered
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: collection.unordered
          because: servers often reorder collections of this name
    operations:
      create:
        method: POST
        path: /shelves
        body: by_method
      read:
        method: GET
        path: /shelves/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /shelves/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /shelves/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /shelves
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/shelves/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /shelves` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /shelves/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /shelves/{id}` scores 10: GET on the item (10); runner-up `GET /shelves` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /shelves/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /shelves/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /shelves` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`shelf` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /shelves` contain the ids of their objects
data_sources:
  faults_shelf:
    lookup: one
    arguments:
      id:
        wire: id
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - name
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: faults_shelf
    read:
      method: GET
      path: /shelves/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /shelves
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /shelves` returns the `name` of all objects'
  faults_shelves:
    lookup:
      many: shelves
    arguments: {}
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
      labels:
        wire: labels
        kind:
          map: string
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
      spare:
        wire: spare
        kind:
          list: string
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
      tags:
        wire: tags
        kind:
          list: string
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
      path: /shelves
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
