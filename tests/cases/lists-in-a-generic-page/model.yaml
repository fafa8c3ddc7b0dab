name: ferry
registry: acme/ferry
version: 0.1.0
title: Ferry
endpoint:
  default: ''
  environment: FERRY_ENDPOINT
resources:
  ferry_booking:
    at: /bookings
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
      trip_id:
        wire: trip_id
        kind: string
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
        path: /bookings
        body: by_method
      read:
        method: GET
        path: /bookings/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /bookings/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /bookings
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/bookings/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /bookings` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /bookings/{id}` scores 10: GET on the item (10); runner-up `GET /bookings` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /bookings/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /bookings` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`booking` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /bookings` contain the ids of their objects
data_sources:
  ferry_booking:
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
    attributes: ferry_booking
    read:
      method: GET
      path: /bookings/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /bookings
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /bookings` returns the `name` of all objects'
  ferry_bookings:
    lookup:
      many: bookings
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
      trip_id:
        wire: trip_id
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
      path: /bookings
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  ferry_port:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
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
      path: /ports
      body: by_method
      unwraps: /data
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /ports` returns the `name` of all objects'
  ferry_ports:
    lookup:
      many: ports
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
      path: /ports
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  ferry_trips:
    lookup:
      many: trips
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
      origin:
        wire: origin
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
      path: /trips
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.list
      because: the collection can be listed
skipped:
- subject: /ports
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /trips
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: GET /notices
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
