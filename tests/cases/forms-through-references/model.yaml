name: nursery
registry: acme/nursery
version: 0.1.0
title: Nursery
endpoint:
  default: https://nursery.example
  environment: NURSERY_ENDPOINT
resources:
  nursery_plant:
    at: /plants
    attributes:
      bed:
        wire: bed
        kind:
          object:
            flat:
              wire: flat
              kind:
                object:
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: Flat
                    reasons:
                    - rule: presence.tells_apart
                      because: its value says which form the object has
                  width:
                    wire: width
                    kind: number
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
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
            raised:
              wire: raised
              kind:
                object:
                  height:
                    wire: height
                    kind: number
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: Raised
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
      shape:
        wire: shape
        kind:
          object:
            herb:
              wire: herb
              kind:
                object:
                  annual:
                    wire: annual
                    kind: boolean
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: HERB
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
            tree:
              wire: tree
              kind:
                object:
                  height:
                    wire: height
                    kind: number
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: TREE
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
    operations:
      create:
        method: POST
        path: /plants
        body: by_method
      read:
        method: GET
        path: /plants/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /plants/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /plants/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plants/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plants` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /plants/{id}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /plants/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /plants/{id}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /plants/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`plant` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  nursery_plant:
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
    attributes: nursery_plant
    read:
      method: GET
      path: /plants/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
