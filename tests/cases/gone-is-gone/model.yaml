name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_bed:
    at: /rooms/{roomId}/beds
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
          because: it fills the path parameter `{bedId}`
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
      room_id:
        wire: roomId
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
          because: it fills the path parameter `{roomId}`
    operations:
      create:
        method: POST
        path: /rooms/{roomId}/beds
        path_parameters:
          roomId: room_id
        body: by_method
      read:
        method: GET
        path: /rooms/{roomId}/beds/{bedId}
        path_parameters:
          bedId: id
          roomId: room_id
        body: by_method
      update:
        method: PUT
        path: /rooms/{roomId}/beds/{bedId}
        path_parameters:
          bedId: id
          roomId: room_id
        body: by_method
      delete:
        method: DELETE
        path: /rooms/{roomId}/beds/{bedId}
        path_parameters:
          bedId: id
          roomId: room_id
        body: by_method
      list:
        method: GET
        path: /rooms/{roomId}/beds
        path_parameters:
          roomId: room_id
        body: by_method
    import:
    - room_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/rooms/{roomId}/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /rooms/{roomId}/beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /rooms/{roomId}/beds/{bedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /rooms/{roomId}/beds/{bedId}` scores 10: GET on the item (10); runner-up `GET /rooms/{roomId}/beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /rooms/{roomId}/beds/{bedId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /rooms/{roomId}/beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /rooms/{roomId}/beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`room_id` fills `{roomId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /rooms/{roomId}/beds` contain the ids of their objects
  faults_guest:
    at: /guests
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
        path: /guests
        body: by_method
      read:
        method: GET
        path: /guests/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /guests/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /guests/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /guests
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/guests/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /guests` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /guests/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /guests/{id}` scores 10: GET on the item (10); runner-up `GET /guests` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /guests/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /guests/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /guests` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`guest` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /guests` contain the ids of their objects
data_sources:
  faults_bed:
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
      room_id:
        wire: roomId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: faults_bed
    read:
      method: GET
      path: /rooms/{roomId}/beds/{bedId}
      path_parameters:
        bedId: id
        roomId: room_id
      body: by_method
    search:
      list:
        method: GET
        path: /rooms/{roomId}/beds
        path_parameters:
          roomId: room_id
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /rooms/{roomId}/beds` returns the `name` of all objects'
  faults_beds:
    lookup:
      many: beds
    arguments:
      room_id:
        wire: roomId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      path: /rooms/{roomId}/beds
      path_parameters:
        roomId: room_id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  faults_guest:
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
    attributes: faults_guest
    read:
      method: GET
      path: /guests/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /guests
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /guests` returns the `name` of all objects'
  faults_guests:
    lookup:
      many: guests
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
      path: /guests
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
