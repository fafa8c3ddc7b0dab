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
      age:
        wire: age
        kind: integer
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        description: Days since the bed was created.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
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
      max_plant_count:
        wire: max_plant_count
        kind: integer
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
      origin:
        wire: origin
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: How the bed was created.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.creation
          because: 'it records the creation; `origin: {volatile: true}` lets updates change it'
      row_count:
        wire: row_count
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
      status:
        wire: status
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
      stone_count:
        wire: stone_count
        kind: integer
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
        - rule: mapping.attribute
          because: the mapping sets `ignore`
      supply:
        wire: supply
        kind:
          object:
            litres:
              wire: litres
              kind: integer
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
            well:
              wire: well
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
    writes:
      read_only:
      - /num_weeds
      - /plant_count
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 11 of the create''s 11 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: attribute.omitted
      because: '`num_weeds` is left to the data source: it counts other objects; `num_weeds: {ignore: false}` keeps it'
    - rule: attribute.omitted
      because: '`plant_count` is left to the data source: it counts other objects; `plant_count: {ignore: false}` keeps it'
    - rule: attribute.omitted
      because: '`supply.well` is a copy of another object, which only the data source has in full; `supply.well: {ignore: false}` keeps it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: update.read_only
      because: updates do not send back the read-only `/num_weeds`, `/plant_count`
  garden_shed:
    at: /sheds
    attributes:
      area:
        wire: area
        kind: integer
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
      camera:
        wire: camera
        kind:
          object: shed_camera_response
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
      damp:
        wire: damp
        kind: integer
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
      depth:
        wire: depth
        kind: integer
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
      heat:
        wire: heat
        kind: integer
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
      height:
        wire: height
        kind: integer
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
      light:
        wire: light
        kind: integer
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
      noise:
        wire: noise
        kind: integer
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
      weight:
        wire: weight
        kind: integer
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
      width:
        wire: width
        kind: integer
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
        path: /sheds
        body: by_method
      read:
        method: GET
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    writes:
      read_only:
      - /roof
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /sheds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sheds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{id}` scores 8: PUT on the item with 13 of the create''s 13 fields (8)'
    - rule: delete.item
      because: '`DELETE /sheds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: attribute.omitted
      because: '`roof` is left to the data source: it is one of many read-only details; `roof: {ignore: false}` keeps it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: update.read_only
      because: updates do not send back the read-only `/roof`
  garden_well:
    at: /wells
    attributes:
      depth:
        wire: depth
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
      lining:
        wire: lining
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
      width:
        wire: width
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
    operations:
      create:
        method: POST
        path: /wells
        body: by_method
      read:
        method: GET
        path: /wells/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /wells/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /wells/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/wells/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /wells` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /wells/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /wells/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /wells/{id}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /wells/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`well` is the last noun of its path'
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
    attributes:
      age:
        wire: age
        kind: integer
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        description: Days since the bed was created.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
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
      max_plant_count:
        wire: max_plant_count
        kind: integer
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
      num_weeds:
        wire: num_weeds
        kind: integer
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
      origin:
        wire: origin
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: How the bed was created.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.creation
          because: 'it records the creation; `origin: {volatile: true}` lets updates change it'
      plant_count:
        wire: plant_count
        kind: integer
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
      row_count:
        wire: row_count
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
      status:
        wire: status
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
      stone_count:
        wire: stone_count
        kind: integer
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
        - rule: mapping.attribute
          because: the mapping sets `ignore`
      supply:
        wire: supply
        kind:
          object:
            litres:
              wire: litres
              kind: integer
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
            well:
              wire: well
              kind:
                object:
                  depth:
                    wire: depth
                    kind: integer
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
                  lining:
                    wire: lining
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
                  name:
                    wire: name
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
                  width:
                    wire: width
                    kind: integer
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
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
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
    attributes:
      area:
        wire: area
        kind: integer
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
      camera:
        wire: camera
        kind:
          object: shed_camera_response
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
      damp:
        wire: damp
        kind: integer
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
      depth:
        wire: depth
        kind: integer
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
      heat:
        wire: heat
        kind: integer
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
      height:
        wire: height
        kind: integer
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
      light:
        wire: light
        kind: integer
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
      noise:
        wire: noise
        kind: integer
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
      roof:
        wire: roof
        kind:
          object:
            pitch:
              wire: pitch
              kind: integer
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
      weight:
        wire: weight
        kind: integer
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
      width:
        wire: width
        kind: integer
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
    read:
      method: GET
      path: /sheds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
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
      path: /wells/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
references:
  garden_bed:
    supply.well.id:
      resource: garden_well
      attribute: id
      evidence: name
objects:
  shed_camera_response:
    hostname:
      wire: hostname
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
skipped:
- subject: garden_bed
  reason: '`num_weeds` is left to the data source: it counts other objects; `num_weeds: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_bed
  reason: '`plant_count` is left to the data source: it counts other objects; `plant_count: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_bed
  reason: '`supply.well` is a copy of another object, which only the data source has in full; `supply.well: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_shed
  reason: '`roof` is left to the data source: it is one of many read-only details; `roof: {ignore: false}` keeps it'
  deliberate: true
