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
      border:
        wire: border
        kind:
          object: bed_border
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
          because: it fills the path parameter `{bedId}`
      level:
        wire: level
        conversions:
          read_as: '[["low",1],["high",2]]'
          sent_as: '[["low",1],["high",2]]'
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - low
          - high
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.documented_names
          because: in the document, `1` is `low`, `2` is `high`
        - rule: kind.named_values
          because: users write names for its numbers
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
      spare:
        wire: spare
        kind:
          object: bed_border
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      update:
        method: PUT
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{bedId}
        path_parameters:
          bedId: id
        body: by_method
      list:
        method: GET
        path: /beds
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
      because: '`GET /beds/{bedId}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bedId}`'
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
      path: /beds/{bedId}
      path_parameters:
        bedId: id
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
    arguments: {}
    attributes:
      border:
        wire: border
        kind:
          object: beds_border_response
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
      level:
        wire: level
        conversions:
          read_as: '[["low",1],["high",2]]'
          sent_as: '[["low",1],["high",2]]'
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
          because: in the document, `1` is `low`, `2` is `high`
        - rule: kind.named_values
          because: users write names for its numbers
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
      spare:
        wire: spare
        kind:
          object: beds_border_response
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
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
objects:
  bed_border:
    stone:
      wire: stone
      kind:
        object:
          grade:
            wire: grade
            kind: number
            presence: constant
            plan: as_configured
            sent: always
            returned: always
            equality: exact
            default:
              number: '1'
            reasons:
            - rule: presence.tells_apart
              because: its value selects the object's variant
          size:
            wire: size
            kind: number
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
      inline: true
      equality: exact
      reasons:
      - rule: presence.form
        because: another variant may be set instead
      - rule: kind.variant
        because: it is one of the object's variants
    wood:
      wire: wood
      kind:
        object:
          age:
            wire: age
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
          grade:
            wire: grade
            kind: number
            presence: constant
            plan: as_configured
            sent: always
            returned: always
            equality: exact
            default:
              number: '2'
            reasons:
            - rule: presence.tells_apart
              because: its value selects the object's variant
      presence: optional
      plan: as_configured
      sent: always
      returned: always
      inline: true
      equality: exact
      reasons:
      - rule: presence.form
        because: another variant may be set instead
      - rule: kind.variant
        because: it is one of the object's variants
  beds_border_response:
    stone:
      wire: stone
      kind:
        object:
          grade:
            wire: grade
            kind: number
            presence: constant
            plan: as_configured
            sent: always
            returned: always
            equality: exact
            default:
              number: '1'
            reasons:
            - rule: presence.tells_apart
              because: its value selects the object's variant
          size:
            wire: size
            kind: number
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
      inline: true
      equality: exact
      reasons:
      - rule: presence.answer_only
        because: no request accepts it
      - rule: plan.never_updated
        because: the object is never updated
      - rule: kind.variant
        because: it is one of the object's variants
    wood:
      wire: wood
      kind:
        object:
          age:
            wire: age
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
          grade:
            wire: grade
            kind: number
            presence: constant
            plan: as_configured
            sent: always
            returned: always
            equality: exact
            default:
              number: '2'
            reasons:
            - rule: presence.tells_apart
              because: its value selects the object's variant
      presence: computed
      plan: keeps_prior_value
      sent: always
      returned: always
      inline: true
      equality: exact
      reasons:
      - rule: presence.answer_only
        because: no request accepts it
      - rule: plan.never_updated
        because: the object is never updated
      - rule: kind.variant
        because: it is one of the object's variants
