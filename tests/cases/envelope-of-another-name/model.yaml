name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_hose:
    at: /hoses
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
        path: /hoses
        body: by_method
        wraps: water_hose
        unwraps: /water_hose
      read:
        method: GET
        path: /hoses/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /water_hose
      update:
        method: PUT
        path: /hoses/{id}
        path_parameters:
          id: id
        body: by_method
        wraps: water_hose
        unwraps: /water_hose
      delete:
        method: DELETE
        path: /hoses/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /hoses
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/hoses/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /hoses` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /hoses/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /hoses/{id}` scores 10: GET on the item (10); runner-up `GET /hoses` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /hoses/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /hoses/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /hoses` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`hose` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `water_hose`
    - rule: create.unwrap
      because: the response is an envelope around `/water_hose`
    - rule: read.unwrap
      because: the response is an envelope around `/water_hose`
    - rule: update.wrap
      because: the request is an envelope around `water_hose`
    - rule: update.unwrap
      because: the response is an envelope around `/water_hose`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /hoses` contain the ids of their objects
  garden_record:
    at: /gardens/{garden}/records
    attributes:
      depth:
        wire: depth
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      garden:
        wire: garden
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
          because: it fills the path parameter `{garden}`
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
          because: it fills the path parameter `{record_id}`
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
        path: /gardens/{garden}/records
        path_parameters:
          garden: garden
        body: by_method
        unwraps: /garden_record
      read:
        method: GET
        path: /gardens/{garden}/records/{record_id}
        path_parameters:
          garden: garden
          record_id: id
        body: by_method
        unwraps: /garden_record
      update:
        method: PUT
        path: /gardens/{garden}/records/{record_id}
        path_parameters:
          garden: garden
          record_id: id
        body: by_method
        unwraps: /garden_record
      delete:
        method: DELETE
        path: /gardens/{garden}/records/{record_id}
        path_parameters:
          garden: garden
          record_id: id
        body: by_method
      list:
        method: GET
        path: /gardens/{garden}/records
        path_parameters:
          garden: garden
        body: by_method
        unwraps: /garden_records
    import:
    - garden
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gardens/{garden}/records/{record_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gardens/{garden}/records` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gardens/{garden}/records/{record_id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gardens/{garden}/records/{record_id}` scores 10: GET on the item (10); runner-up `GET /gardens/{garden}/records` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /gardens/{garden}/records/{record_id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /gardens/{garden}/records/{record_id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /gardens/{garden}/records` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`record` is the last noun of its path'
    - rule: create.unwrap
      because: the response is an envelope around `/garden_record`
    - rule: read.unwrap
      because: the response is an envelope around `/garden_record`
    - rule: update.unwrap
      because: the response is an envelope around `/garden_record`
    - rule: parent.path_parameter
      because: '`garden` fills `{garden}`'
    - rule: identity.path_parameter
      because: '`id` fills `{record_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /gardens/{garden}/records` contain the ids of their objects
data_sources:
  garden_hose:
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
    attributes: garden_hose
    read:
      method: GET
      path: /hoses/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /water_hose
    search:
      list:
        method: GET
        path: /hoses
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /hoses` returns the `name` of all objects'
  garden_hoses:
    lookup:
      many: hoses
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
      path: /hoses
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_record:
    lookup: one
    arguments:
      garden:
        wire: garden
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: integer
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
    attributes: garden_record
    read:
      method: GET
      path: /gardens/{garden}/records/{record_id}
      path_parameters:
        garden: garden
        record_id: id
      body: by_method
      unwraps: /garden_record
    search:
      list:
        method: GET
        path: /gardens/{garden}/records
        path_parameters:
          garden: garden
        body: by_method
        unwraps: /garden_records
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /gardens/{garden}/records` returns the `name` of all objects'
  garden_records:
    lookup:
      many: records
    arguments:
      garden:
        wire: garden
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
      depth:
        wire: depth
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
      path: /gardens/{garden}/records
      path_parameters:
        garden: garden
      body: by_method
      unwraps: /garden_records
    reasons:
    - rule: data_source.list
      because: the collection can be listed
