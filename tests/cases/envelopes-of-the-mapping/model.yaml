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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{bedId}` of the path is filled from it'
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
          because: the request that makes the object requires it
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
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
      soil:
        wire: soil
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - clay
          - sand
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
      because: '`POST /beds` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /beds/{bedId}` scores 10: PUT on the item (8), returns what the read returns (+2)'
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
      because: neither a status code nor a state calls for a wait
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
      because: it reads what the resource reads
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
                because: no request takes it
              - rule: plan.never_updated
                because: nothing changes the object once it is there
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
skipped:
- subject: /sheds/{shedId}
  reason: 'only a data source: no operation makes it'
  deliberate: true
