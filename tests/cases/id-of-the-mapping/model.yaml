name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
    attributes:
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
      ref:
        wire: ref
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
          because: it fills the path parameter `{ref}`
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
        told:
          answer: /bed/ref
      read:
        method: GET
        path: /beds/{ref}
        path_parameters:
          ref: ref
        body: by_method
      delete:
        method: DELETE
        path: /beds/{ref}
        path_parameters:
          ref: ref
        body: by_method
      list:
        method: GET
        path: /beds
        body: by_method
    import:
    - ref
    on_destroy: delete
    waiting:
      timeouts:
        create: 1200
        read: 1200
        delete: 1200
    schema_version: 0
    doubts:
    - rule: create.paired
      because: only their schemas join `POST /beds` and its other operations
      confidence: medium
      alternatives:
      - 'create: POST /beds'
    - rule: wait.undecided
      because: the create returns 202, and nothing shows when it has finished
      confidence: medium
      alternatives:
      - 'wait: none'
    reasons:
    - rule: group.item
      because: '`/beds/{ref}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /beds/{ref}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /beds/{ref}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"call":"POST /beds"},"delete":{"call":"DELETE /beds/{ref}"},"find":{"list":"GET /beds","where":{"name":"name"}},"list":{"call":"GET /beds"},"read":{"call":"GET /beds/{ref}"}}'
    - rule: wait.undecided
      because: 'the create returns 202, and its completion cannot be detected: set `wait` in the mapping'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`ref` fills `{ref}`'
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds` contain the ids of their objects
    - rule: lock.entry
      because: '`id` is `85374a3f`'
  garden_pot:
    at: /pots
    attributes:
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
      keys:
        wire: keys
        kind:
          object:
            serial:
              wire: serial
              kind: string
              presence: computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.answer_only
                because: no request accepts it
              - rule: plan.volatile
                because: an update of the object may change it
              - rule: identity.mapping
                because: the mapping fills `{potId}` from it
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
      label:
        wire: label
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
        path: /pots
        body: by_method
      read:
        method: GET
        path: /pots/{potId}
        path_parameters:
          potId: keys.serial
        body: by_method
      update:
        method: PUT
        path: /pots/{potId}
        path_parameters:
          potId: keys.serial
        body: by_method
      delete:
        method: DELETE
        path: /pots/{potId}
        path_parameters:
          potId: keys.serial
        body: by_method
    import:
    - keys.serial
    on_destroy: delete
    find:
      method: GET
      path: /pots
      body: by_method
      among:
        label: label
    on_conflict: adopt
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pots/{potId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pots` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /pots/{potId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pots/{potId}` scores 10: GET on the item (10); runner-up `GET /pots` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /pots/{potId}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /pots/{potId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /pots` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`pot` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`keys.serial` fills `{potId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: lock.entry
      because: '`find` is `bcf3bd8c`, `id` is `9e23f047`'
data_sources:
  garden_bed:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      ref:
        wire: ref
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - name
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{ref}
      path_parameters:
        ref: ref
      body: by_method
    search:
      list:
        method: GET
        path: /beds
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /beds` returns the `name` of all objects'
    - rule: lock.entry
      because: '`id` is `85374a3f`'
  garden_beds:
    lookup:
      many: beds
    arguments: {}
    attributes:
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
      ref:
        wire: ref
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
      path: /beds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`id` is `85374a3f`'
  garden_pot:
    lookup: one
    arguments:
      serial:
        wire: serial
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_pot
    read:
      method: GET
      path: /pots/{potId}
      path_parameters:
        potId: serial
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`id` is `9e23f047`'
  garden_pots:
    lookup:
      many: pots
    arguments: {}
    attributes:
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
      keys:
        wire: keys
        kind:
          object:
            serial:
              wire: serial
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
      label:
        wire: label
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
      path: /pots
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`id` is `9e23f047`'
