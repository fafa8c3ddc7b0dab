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
      amounts:
        wire: amounts
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - '10'
          - '20'
        description: |-
          * `10` - 10 litres
          * `20` - 20 litres
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      crops:
        wire: crops
        conversions:
          read_as: '[["kale",1],["runner_bean",2]]'
          sent_as: '[["kale",1],["runner_bean",2]]'
        kind:
          set: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        validators:
        - one_of:
          - kale
          - runner_bean
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.set
          because: the document forbids duplicates
        - rule: kind.documented_names
          because: in the document, `1` is `kale`, `2` is `runner_bean`
        - rule: kind.named_values
          because: users write names for its numbers
      fence:
        wire: fence
        kind:
          object:
            wood:
              wire: wood
              conversions:
                read_as: '[["oak",0],["pine",1]]'
                sent_as: '[["oak",0],["pine",1]]'
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              reset:
                to:
                  string: pine
              equality: exact
              validators:
              - one_of:
                - oak
                - pine
              description: The API's default is `pine`.
              reasons:
              - rule: presence.server_default
                because: the document specifies a default, which the server fills in
              - rule: removal.default
                because: removing it restores the documented default
              - rule: kind.documented_names
                because: in the document, `0` is `oak`, `1` is `pine`
              - rule: kind.named_values
                because: users write names for its numbers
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
      flags:
        wire: flags
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - '1'
          - '2'
          - '4'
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
      partly:
        wire: partly
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - '1'
          - '2'
          - '3'
        description: 1 = low, 2 = high
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      placeholders:
        wire: placeholders
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - '1'
          - '2'
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      sentences:
        wire: sentences
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - '0'
          - '1'
        description: |-
          - 0: Never waters the bed
          - 1: Waters it
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
      slope:
        wire: slope
        conversions:
          read_as: '[["down",-1],["up",1]]'
          sent_as: '[["down",-1],["up",1]]'
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - down
          - up
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.documented_names
          because: in the document, `-1` is `down`, `1` is `up`
        - rule: kind.named_values
          because: users write names for its numbers
      soil:
        wire: soil
        conversions:
          read_as: '[["sand",1],["heavy_clay",2]]'
          sent_as: '[["sand",1],["heavy_clay",2]]'
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        validators:
        - one_of:
          - sand
          - heavy_clay
        description: What it is filled with.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: kind.documented_names
          because: in the document, `1` is `sand`, `2` is `heavy_clay`
        - rule: kind.named_values
          because: users write names for its numbers
      twice:
        wire: twice
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - '1'
          - '2'
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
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
      list:
        method: GET
        path: /beds
        query:
          soil:
            attribute: soil
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 12 of the create''s 12 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /beds` contain the ids of their objects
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
      path: /beds/{id}
      path_parameters:
        id: id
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
    arguments:
      min_shade:
        wire: min_shade
        conversions:
          read_as: '[["light",1],["deep",2]]'
          sent_as: '[["light",1],["deep",2]]'
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        validators:
        - one_of:
          - light
          - deep
        description: |-
          * `light` - Light
          * `deep` - Deep
        reasons:
        - rule: kind.documented_names
          because: in the document, `1` is `light`, `2` is `deep`
        - rule: kind.named_values
          because: users write names for its numbers
      soil:
        wire: soil
        conversions:
          read_as: '[["sand",1],["heavy_clay",2]]'
          sent_as: '[["sand",1],["heavy_clay",2]]'
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        validators:
        - one_of:
          - sand
          - heavy_clay
        reasons:
        - rule: kind.named_values
          because: users write names for its numbers
    attributes:
      amounts:
        wire: amounts
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: |-
          * `10` - 10 litres
          * `20` - 20 litres
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      crops:
        wire: crops
        conversions:
          read_as: '[["kale",1],["runner_bean",2]]'
          sent_as: '[["kale",1],["runner_bean",2]]'
        kind:
          set: string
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
        - rule: collection.set
          because: the document forbids duplicates
        - rule: kind.documented_names
          because: in the document, `1` is `kale`, `2` is `runner_bean`
        - rule: kind.named_values
          because: users write names for its numbers
      fence:
        wire: fence
        kind:
          object:
            wood:
              wire: wood
              conversions:
                read_as: '[["oak",0],["pine",1]]'
                sent_as: '[["oak",0],["pine",1]]'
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
              - rule: kind.documented_names
                because: in the document, `0` is `oak`, `1` is `pine`
              - rule: kind.named_values
                because: users write names for its numbers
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
      flags:
        wire: flags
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
      partly:
        wire: partly
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: 1 = low, 2 = high
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      placeholders:
        wire: placeholders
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
      sentences:
        wire: sentences
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: |-
          - 0: Never waters the bed
          - 1: Waters it
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      slope:
        wire: slope
        conversions:
          read_as: '[["down",-1],["up",1]]'
          sent_as: '[["down",-1],["up",1]]'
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
        - rule: kind.documented_names
          because: in the document, `-1` is `down`, `1` is `up`
        - rule: kind.named_values
          because: users write names for its numbers
      soil:
        wire: soil
        conversions:
          read_as: '[["sand",1],["heavy_clay",2]]'
          sent_as: '[["sand",1],["heavy_clay",2]]'
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: What it is filled with.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: kind.documented_names
          because: in the document, `1` is `sand`, `2` is `heavy_clay`
        - rule: kind.named_values
          because: users write names for its numbers
      twice:
        wire: twice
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
    read:
      method: GET
      path: /beds
      query:
        min_shade:
          attribute: min_shade
        soil:
          attribute: soil
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
