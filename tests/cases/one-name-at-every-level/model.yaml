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
      owner:
        wire: owner
        kind:
          object:
            owner:
              wire: owner
              kind:
                object:
                  name:
                    wire: name
                    kind: string
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: it is optional in requests, and responses return the server's value if it is omitted
                  owner:
                    wire: owner
                    kind: string
                    presence: optional
                    plan: as_configured
                    sent: always
                    returned: always
                    reset: empty
                    equality: exact
                    reasons:
                    - rule: removal.clears
                      because: it is empty unless it is configured, so removing it clears it
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      plants:
        wire: plants
        kind:
          list:
            object:
              owner:
                wire: owner
                kind:
                  object:
                    since:
                      wire: since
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
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      update:
        method: PUT
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      list:
        method: GET
        path: /beds
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bedId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{bedId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds` contain the ids of their objects
  garden_owner:
    at: /owners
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
          because: it fills the path parameter `{ownerId}`
      phone:
        wire: /owner/phone
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: field.wrapper
          because: '`owner` only wraps the arguments'
        - rule: sent.repeated
          because: an update may replace the whole wrapper
        - rule: request.needs
          because: the update's body requires it
    operations:
      create:
        method: POST
        path: /owners
        body: by_method
      read:
        method: GET
        path: /owners/{ownerId}
        path_parameters:
          ownerId: id
        body: by_method
      update:
        method: PUT
        path: /owners/{ownerId}
        path_parameters:
          ownerId: id
        body: by_method
        always:
        - phone
      delete:
        method: DELETE
        path: /owners/{ownerId}
        path_parameters:
          ownerId: id
        body: by_method
      list:
        method: GET
        path: /owners
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/owners/{ownerId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /owners` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /owners/{ownerId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /owners/{ownerId}` scores 10: GET on the item (10); runner-up `GET /owners` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /owners/{ownerId}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /owners/{ownerId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /owners` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`owner` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{ownerId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /owners` contain the ids of their objects
data_sources:
  garden_bed:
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{bedId}
      path_parameters:
        bedId: id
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
  garden_beds:
    lookup:
      many: beds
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
      owner:
        wire: owner
        kind:
          object:
            owner:
              wire: owner
              kind:
                object:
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
                  owner:
                    wire: owner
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
      plants:
        wire: plants
        kind:
          list:
            object:
              owner:
                wire: owner
                kind:
                  object:
                    since:
                      wire: since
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
    read:
      method: GET
      path: /beds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_owner:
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
    attributes: garden_owner
    read:
      method: GET
      path: /owners/{ownerId}
      path_parameters:
        ownerId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_owners:
    lookup:
      many: owners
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
      owner:
        wire: owner
        kind:
          object:
            phone:
              wire: phone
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
    read:
      method: GET
      path: /owners
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
references:
  garden_bed:
    owner.owner.owner:
      resource: garden_owner
      attribute: id
      evidence: name
      tentative: true
