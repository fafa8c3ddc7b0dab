name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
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
          because: '`{id}` of the path is filled from it'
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
          because: requests may have it, and answers show what the server chose otherwise
      raised:
        wire: raised
        kind:
          object:
            height:
              wire: height
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            type:
              wire: type
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: raised
              reasons:
              - rule: presence.tells_apart
                because: its value says which form the object has
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        reasons:
        - rule: presence.form
          because: another form may be given instead
        - rule: kind.variant
          because: it is one of several forms that the object may have
      sunken:
        wire: sunken
        kind:
          object:
            depth:
              wire: depth
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            type:
              wire: type
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: sunken
              reasons:
              - rule: presence.tells_apart
                because: its value says which form the object has
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        reasons:
        - rule: presence.form
          because: another form may be given instead
        - rule: kind.variant
          because: it is one of several forms that the object may have
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - raised
        - sunken
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 1 of the create''s 1 fields (9)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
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
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
