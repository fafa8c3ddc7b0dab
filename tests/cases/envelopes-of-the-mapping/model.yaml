# note[G300]: `shed` cannot be a resource: no operation creates it
#  --> mapping.yaml:7:3
#   |
# 7 |   shed:
#   |   ^^^^ requested here
#   |
#   = help: name the missing operation under `create` or `read`, or remove the entry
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
      place:
        wire: place
        kind:
          object:
            row:
              wire: row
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
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      soil:
        wire: soil
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - one_of:
          - clay
          - sand
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
        wraps: payload
        unwraps: /inner/found
      read:
        method: GET
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
        unwraps: /inner/found
      update:
        method: PUT
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
        unwraps: /inner/found
      delete:
        method: DELETE
        path: /beds/{bedId}
        path_parameters:
          bedId: id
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
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: update.mapping
      because: the mapping names `PUT /beds/{bedId}`
    - rule: create.wrap
      because: the request is an envelope around `payload`
    - rule: create.unwrap
      because: the response is an envelope around `/inner/found`
    - rule: read.unwrap
      because: the response is an envelope around `/inner/found`
    - rule: update.unwrap
      because: the response is an envelope around `/inner/found`
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`create` is `4a33d711`, `read` is `5a72c234`, `update` is `5cef0b77`'
data_sources:
  garden_bed:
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{bedId}
      path_parameters:
        bedId: id
      body: by_method
      unwraps: /inner/found
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`read` is `5a72c234`'
  garden_shed:
    lookup: one
    arguments:
      shed_id:
        wire: shedId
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
      place:
        wire: place
        kind:
          object:
            row:
              wire: row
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
      shed_id:
        wire: shedId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      soil:
        wire: soil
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
      path: /sheds/{shedId}
      path_parameters:
        shedId: shed_id
      body: by_method
      unwraps: /inner/found
    reasons:
    - rule: group.item
      because: '`/sheds/{shedId}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /sheds/{shedId}` scores 10: GET on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: lock.entry
      because: '`read` is `5a72c234`'
skipped:
- subject: /sheds/{shedId}
  reason: 'only a data source: no operation creates it'
  deliberate: true
