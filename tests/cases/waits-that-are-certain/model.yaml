name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_guest:
    at: /guests
    attributes:
      email:
        wire: email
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
          because: it fills the path parameter `{guestId}`
      status:
        wire: status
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
    operations:
      create:
        method: POST
        path: /guests
        body: by_method
      read:
        method: GET
        path: /guests/{guestId}
        path_parameters:
          guestId: id
        body: by_method
      delete:
        method: DELETE
        path: /guests/{guestId}
        path_parameters:
          guestId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/guests/{guestId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /guests` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /guests/{guestId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /guests/{guestId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`guest` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{guestId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pond:
    at: /ponds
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
          because: it fills the path parameter `{pondId}`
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
      state:
        wire: state
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
    operations:
      create:
        method: POST
        path: /ponds
        body: by_method
      read:
        method: GET
        path: /ponds/{pondId}
        path_parameters:
          pondId: id
        body: by_method
      update:
        method: PATCH
        path: /ponds/{pondId}
        path_parameters:
          pondId: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /ponds/{pondId}
        path_parameters:
          pondId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    waiting:
      waits:
      - after:
        - create
        - update
        sign:
          attribute: state
        done:
        - FULL
        - FROZEN
        fail:
        - INIT_FAILED
      - after:
        - delete
        sign: gone
      timeouts:
        create: 1200
        read: 1200
        update: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ponds/{pondId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ponds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ponds/{pondId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /ponds/{pondId}` scores 9: PATCH on the item with 1 of the create''s 1 fields (9)'
    - rule: delete.item
      because: '`DELETE /ponds/{pondId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pond` is the last noun of its path'
    - rule: wait.status
      because: '`state`, which only the API sets, may be `PROVISIONING`'
    - rule: wait.gone
      because: the delete returns 202, so deletion is asynchronous
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{pondId}`'
  garden_shed:
    at: /sheds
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
          because: it fills the path parameter `{shedId}`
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
      status:
        wire: status
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset:
          to:
            string: active
        equality: exact
        validators:
        - one_of:
          - planned
          - provisioning
          - active
        description: The API's default is `active`.
        reasons:
        - rule: presence.server_default
          because: the document specifies a default, which the server fills in
        - rule: removal.default
          because: removing it restores the documented default
    operations:
      create:
        method: POST
        path: /sheds
        body: by_method
      read:
        method: GET
        path: /sheds/{shedId}
        path_parameters:
          shedId: id
        body: by_method
      update:
        method: PUT
        path: /sheds/{shedId}
        path_parameters:
          shedId: id
        body: by_method
      delete:
        method: DELETE
        path: /sheds/{shedId}
        path_parameters:
          shedId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{shedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /sheds/{shedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sheds/{shedId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{shedId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /sheds/{shedId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{shedId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_guest:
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
    attributes: garden_guest
    read:
      method: GET
      path: /guests/{guestId}
      path_parameters:
        guestId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_pond:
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
    attributes: garden_pond
    read:
      method: GET
      path: /ponds/{pondId}
      path_parameters:
        pondId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_shed:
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
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{shedId}
      path_parameters:
        shedId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
