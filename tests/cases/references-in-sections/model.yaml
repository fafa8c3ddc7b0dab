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
      body:
        wire: body
        kind:
          object:
            soil_name:
              wire: soil_name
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
      description:
        wire: /metadata/description
        sent_at: /description
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset:
          to:
            string: ''
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: field.section
          because: responses have it at `metadata.description`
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
          because: it fills the path parameter `{id}`
      keepers:
        wire: /keepers/*/id
        sent_at: /keepers
        kind:
          list: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: unordered
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.unordered
          because: it refers to other objects, which servers often reorder
        - rule: field.expanded
          because: responses have it at `keepers.*.id`
      metadata:
        wire: metadata
        kind:
          object:
            pump:
              wire: pump
              kind:
                object:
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
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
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
      pump:
        wire: /metadata/pump/id
        sent_at: /pump
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality:
          form: uuid
        validators:
        - form: uuid
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: format.uuid
          because: a UUID has 32 hex digits in a few equivalent notations
        - rule: field.section
          because: responses have it at `metadata.pump.id`
      soil:
        wire: /body/soil_name
        sent_at: /soil
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.section
          because: responses have it at `body.soil_name`
      title:
        wire: /body/title
        sent_at: /title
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
        - rule: field.section
          because: responses have it at `body.title`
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
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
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
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{id}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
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
      because: it uses the read operation of the resource
