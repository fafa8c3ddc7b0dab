# warning[G202]: `{job.id}` is neither an attribute nor in an answer that the document describes
#  --> mapping.yaml:9:26
#   |
# 9 |       - operation: {url: "/jobs/{job.id}", field: job.status, done: [success], fail: [error], error: job.error}
#   |                          ^^^^^^^^^^^^^^^^ filled from there
#   |
#   = help: if the API has it all the same, nothing is wrong here; an answer without it has begun nothing
# warning[G202]: the document has no GET at `/jobs/{job.id}`
#  --> mapping.yaml:9:26
#   |
# 9 |       - operation: {url: "/jobs/{job.id}", field: job.status, done: [success], fail: [error], error: job.error}
#   |                          ^^^^^^^^^^^^^^^^ asked what becomes of the operation
#   |
#   = help: if the API has it all the same, nothing is wrong here; did you mean `/wells/{wellId}`?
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
          because: the request that makes the object requires it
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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{wellId}` of the path is filled from it'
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
                because: no request takes it
              - rule: plan.volatile
                because: a change of the object may change it too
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
                because: no request takes it
              - rule: plan.volatile
                because: a change of the object may change it too
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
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
      because: '`POST /wells` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /wells/{wellId}` scores 10: PUT on the item (8), returns what the read returns (+2)'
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
      because: the mapping says what to wait for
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
      because: it reads what the resource reads
