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
      edge:
        wire: edge
        kind:
          object:
            height:
              wire: height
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
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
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
      project_id:
        wire: /project/projectId
        sent_at: /project/{}/projectId
        kind: string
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
        - rule: field.key_reference
          because: 'it only wraps the id of another object; `project.project_id: {ignore: false}` keeps the whole object'
      pump:
        wire: pump
        kind:
          object:
            id:
              wire: id
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
            type:
              wire: type
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              reset: server
              equality: exact
              validators:
              - one_of:
                - hand
                - motor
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
        - rule: field.key_reference
          because: 'it refers to another object, which has the other values; `pump.id: {ignore: false}` keeps the whole object'
      sign:
        wire: sign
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
      tags:
        wire: /tags/*/name
        sent_at: /tags/*/{}/name
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: unordered
        handling:
          sent_back: true
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.unordered
          because: servers often reorder collections of this name
        - rule: field.key_reference
          because: 'it refers to another object by its natural key; `tags.name: {ignore: false}` keeps the whole object'
        - rule: field.waived
          because: one key selects the target, although the schema requires all
        - rule: sent.back
          because: an update sends the other properties of each reference as the server has them
      well_id:
        wire: /well/id
        sent_at: /well/{}/id
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: field.key_reference
          because: 'it refers to another object, which has the other values; `well.id: {ignore: false}` keeps the whole object'
        - rule: sent.back
          because: an update sends the other properties of each reference as the server has them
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
        - name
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
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 8 of the create''s 8 fields (9)'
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
    - rule: page.reference
      because: '`pump.id` has the schema of `garden_pump`'
    - rule: page.reference
      because: '`tags` has the schema of `garden_tag`'
    - rule: page.reference
      because: '`well_id` has the schema of `garden_well`'
  garden_pond:
    at: /ponds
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
          because: it fills the path parameter `{id}`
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
      project:
        wire: project
        kind:
          object:
            project_id:
              wire: projectId
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
              - rule: mapping.attribute
                because: the mapping sets `ignore`
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      tags:
        wire: tags
        kind:
          list:
            object:
              color:
                wire: color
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
                - rule: mapping.attribute
                  because: the mapping sets `ignore`
              slug:
                wire: slug
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality:
          matched_by: name
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.matched
          because: its elements have a key, which matches them when a response reorders them
    operations:
      create:
        method: POST
        path: /ponds
        body: by_method
      read:
        method: GET
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ponds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ponds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /ponds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ponds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /ponds/{id}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /ponds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pond` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.reference
      because: '`tags.id` has the schema of `garden_tag`'
  garden_pump:
    at: /pumps
    attributes:
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
      power:
        wire: power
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
      type:
        wire: type
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - hand
          - motor
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /pumps
        body: by_method
      read:
        method: GET
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - id
      delete:
        method: DELETE
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pumps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pumps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /pumps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pumps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /pumps/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /pumps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pump` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_shed:
    at: /sheds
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
          because: it fills the path parameter `{id}`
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
      project_id:
        wire: /project/projectId
        sent_at: /project/{}/projectId
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.key_reference
          because: 'it only wraps the id of another object; `project.project_id: {ignore: false}` keeps the whole object'
      yard:
        wire: yard
        kind:
          object:
            list:
              wire: list
              kind:
                list: string
              presence: optional
              plan: as_configured
              sent: always
              returned: never
              inline: true
              whole: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the value's variants
            text:
              wire: text
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: never
              inline: true
              whole: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the value's variants
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: field.key_reference
          because: requests take keys, and the object in responses cannot be compared with them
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
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /sheds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sheds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{id}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /sheds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_tag:
    at: /tags
    attributes:
      color:
        wire: color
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
      description:
        wire: description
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
      slug:
        wire: slug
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
        path: /tags
        body: by_method
      read:
        method: GET
        path: /tags/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /tags/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /tags/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/tags/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /tags` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /tags/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /tags/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /tags/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /tags/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tag` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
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
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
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
        always:
        - id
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
      because: '`PUT /wells/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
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
  garden_pond:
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
    attributes: garden_pond
    read:
      method: GET
      path: /ponds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_pump:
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
    attributes: garden_pump
    read:
      method: GET
      path: /pumps/{id}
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
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_tag:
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
    attributes: garden_tag
    read:
      method: GET
      path: /tags/{id}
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
    pump.id:
      resource: garden_pump
      attribute: id
      evidence: schema
    tags:
      resource: garden_tag
      attribute: name
      evidence: schema
    well_id:
      resource: garden_well
      attribute: id
      evidence: schema
  garden_pond:
    tags.id:
      resource: garden_tag
      attribute: id
      evidence: schema
    tags.name:
      resource: garden_tag
      attribute: name
      evidence: schema
    tags.slug:
      resource: garden_tag
      attribute: slug
      evidence: schema
