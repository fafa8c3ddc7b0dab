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
      bed_count:
        wire: bed_count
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
      bed_depends_on:
        wire: dependsOn
        kind:
          list: string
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
      package:
        wire: package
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
      parts:
        wire: parts
        kind:
          list:
            object:
              async:
                wire: async
                kind: boolean
                presence: optional_computed
                plan: keeps_prior_value
                sent: always
                returned: always
                reset: server
                equality: exact
                handling:
                  starts_null: true
                reasons:
                - rule: presence.optional_in_answer
                  because: it is optional in requests, and responses return the server's value if it is omitted
                - rule: removal.flag
                  because: removing it restores the server's default, or else false
                - rule: plan.starts_null
                  because: it has its default unless it is configured, so new elements leave it out
              await:
                wire: await
                kind: boolean
                presence: optional_computed
                plan: keeps_prior_value
                sent: always
                returned: always
                reset: server
                equality: exact
                handling:
                  starts_null: true
                reasons:
                - rule: presence.optional_in_answer
                  because: it is optional in requests, and responses return the server's value if it is omitted
                - rule: removal.flag
                  because: removing it restores the server's default, or else false
                - rule: plan.starts_null
                  because: it has its default unless it is configured, so new elements leave it out
              count:
                wire: count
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
              crate:
                wire: crate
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
              dyn:
                wire: dyn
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
              fn:
                wire: fn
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
              for_each:
                wire: for_each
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
              gen:
                wire: gen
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
              lifecycle:
                wire: lifecycle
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
              option:
                wire: Option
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
              self:
                wire: self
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
              super:
                wire: super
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
              'true':
                wire: 'true'
                kind: boolean
                presence: optional_computed
                plan: keeps_prior_value
                sent: always
                returned: always
                reset: server
                equality: exact
                handling:
                  starts_null: true
                reasons:
                - rule: presence.optional_in_answer
                  because: it is optional in requests, and responses return the server's value if it is omitted
                - rule: removal.flag
                  because: removing it restores the server's default, or else false
                - rule: plan.starts_null
                  because: it has its default unless it is configured, so new elements leave it out
              vec:
                wire: Vec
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
              yield:
                wire: yield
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
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      'true':
        wire: 'true'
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
      version:
        wire: version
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
      because: '`PUT /beds/{bedId}` scores 8: PUT on the item with 8 of the create''s 8 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{bedId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: attribute.dropped
      because: '`Self` is left out: `self` already has its attribute name, `self`'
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
      bed_count:
        wire: bed_count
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
      depends_on:
        wire: dependsOn
        kind:
          list: string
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
      package:
        wire: package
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
      parts:
        wire: parts
        kind:
          list:
            object:
              async:
                wire: async
                kind: boolean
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
              await:
                wire: await
                kind: boolean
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
              count:
                wire: count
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
              crate:
                wire: crate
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
              dyn:
                wire: dyn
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
              fn:
                wire: fn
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
              for_each:
                wire: for_each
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
              gen:
                wire: gen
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
              lifecycle:
                wire: lifecycle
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
              option:
                wire: Option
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
              self:
                wire: self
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
              super:
                wire: super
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
              'true':
                wire: 'true'
                kind: boolean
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
              vec:
                wire: Vec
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
              yield:
                wire: yield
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
      'true':
        wire: 'true'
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
      version:
        wire: version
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
      path: /beds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
skipped:
- subject: garden_bed
  reason: '`Self` is left out: `self` already has its attribute name, `self`'
- subject: garden_beds
  reason: '`Self` is left out: `self` already has its attribute name, `self`'
