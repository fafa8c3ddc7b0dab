# warning[G202]: `{job.id}` is neither an attribute nor a property of a documented response
#  --> mapping.yaml:8:26
#   |
# 8 |       - operation: {url: "/jobs/{job.id}", field: job.status, done: [success], fail: [error], error: job.error}
#   |                          ^^^^^^^^^^^^^^^^ used in this URL
#   |
#   = help: check the name, because the provider does not poll if a response lacks it; nothing needs doing if the API has it and only the document omits it
# warning[G202]: the document has no GET at `/jobs/{job.id}`
#  --> mapping.yaml:8:26
#   |
# 8 |       - operation: {url: "/jobs/{job.id}", field: job.status, done: [success], fail: [error], error: job.error}
#   |                          ^^^^^^^^^^^^^^^^ polled for the operation's status
#   |
#   = help: use the path of a GET operation; nothing needs doing if the API has it and only the document omits it
name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_well:
    at: /wells
    attributes:
      depth:
        wire: depth
        kind: integer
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
          because: it fills the path parameter `{wellId}`
      work:
        wire: work
        kind:
          object:
            phase:
              wire: phase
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
            trouble:
              wire: trouble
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
        path: /wells
        body: by_method
      read:
        method: GET
        path: /wells/{wellId}
        path_parameters:
          wellId: id
        body: by_method
      update:
        method: PUT
        path: /wells/{wellId}
        path_parameters:
          wellId: id
        body: by_method
      delete:
        method: DELETE
        path: /wells/{wellId}
        path_parameters:
          wellId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    waiting:
      waits:
      - after:
        - create
        - update
        - delete
        sign:
          attribute: work.phase
        done:
        - dug
        fail:
        - collapsed
        message: work.trouble
        every: 10000
        delay: 500
      - after:
        - create
        - update
        - delete
        sign:
          path: /jobs/{job.id}
        field: job.status
        done:
        - success
        fail:
        - error
        error: job.error
      timeouts:
        create: 5400
        read: 300
        update: 1200
        delete: 1200
      consistency:
        read_retry: 60000
        alike: 3
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/wells/{wellId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /wells` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /wells/{wellId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /wells/{wellId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /wells/{wellId}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /wells/{wellId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`well` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{wellId}`'
    - rule: wait.mapping
      because: the mapping sets `wait`
    - rule: lock.entry
      because: '`defaults.timeouts` is `e9059cb5`, `timeouts` is `b4484c0e`, `wait` is `83468b27`'
data_sources:
  garden_well:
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
    attributes: garden_well
    read:
      method: GET
      path: /wells/{wellId}
      path_parameters:
        wellId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
