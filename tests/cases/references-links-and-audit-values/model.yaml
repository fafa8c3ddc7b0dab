name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_keeper:
    at: /keepers
    attributes:
      id:
        wire: id
        kind: integer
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
    operations:
      create:
        method: POST
        path: /keepers
        body: by_method
      read:
        method: GET
        path: /keepers/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /keepers/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /keepers/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /keepers
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/keepers/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /keepers` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /keepers/{id}` scores 10: GET on the item (10); runner-up `GET /keepers` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /keepers/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /keepers/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /keepers` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`keeper` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /keepers` contain the ids of their objects
  garden_rack:
    at: /racks
    attributes:
      download_url:
        wire: download_url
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
      frame:
        wire: frame
        kind:
          object:
            steel:
              wire: steel
              kind:
                object:
                  gauge:
                    wire: gauge
                    kind: integer
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: never
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: never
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
                  timber:
                    wire: timber
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: never
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: never
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
      id:
        wire: id
        kind: integer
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
      shed_id:
        wire: /shed/id
        sent_at: /shed
        kind: integer
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.expanded
          because: responses have it at `shed.id`
    operations:
      create:
        method: POST
        path: /racks
        body: by_method
      read:
        method: GET
        path: /racks/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /racks/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
        - shed_id
      delete:
        method: DELETE
        path: /racks/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /racks
        body: by_method
    import:
    - id
    on_destroy: delete
    writes:
      read_only:
      - /shed/url
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/racks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /racks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /racks/{id}` scores 10: GET on the item (10); runner-up `GET /racks` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /racks/{id}` scores 9: PATCH on the item with 4 of the create''s 4 fields (9)'
    - rule: delete.item
      because: '`DELETE /racks/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /racks` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`rack` is the last noun of its path'
    - rule: attribute.omitted
      because: '`keepers_url` is left out: it is a link within the API; `keepers_url: {ignore: false}` keeps it'
    - rule: attribute.omitted
      because: '`url` is left out: it is a link within the API; `url: {ignore: false}` keeps it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: update.read_only
      because: updates do not send back the read-only `/shed/url`
    - rule: list.resource
      because: the elements of `GET /racks` contain the ids of their objects
  garden_shed:
    at: /sheds
    attributes:
      created_by:
        wire: created_by
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: sent.echoed
          because: the server records the creation
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      creation:
        wire: creation
        kind:
          object:
            mode:
              wire: mode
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
      filter:
        wire: filter
        kind:
          object:
            created_by:
              wire: created_by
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
        kind: integer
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
      keeper_id:
        wire: /keeper/id
        sent_at: /keeper/{}/id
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
        - rule: field.reference
          because: it refers to other objects by id
      last_modified_date_time:
        wire: last_modified_date_time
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
        - rule: field.server_owned
          because: the server records each change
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
      rack:
        wire: rack
        kind:
          object:
            id:
              wire: id
              kind: integer
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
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
        method: PATCH
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /sheds
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sheds/{id}` scores 10: GET on the item (10); runner-up `GET /sheds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /sheds/{id}` scores 9: PATCH on the item with 9 of the create''s 9 fields (9)'
    - rule: delete.item
      because: '`DELETE /sheds/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /sheds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: attribute.omitted
      because: '`self` is left out: it is a link within the API; `self: {ignore: false}` keeps it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /sheds` contain the ids of their objects
data_sources:
  garden_keeper:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_keeper
    read:
      method: GET
      path: /keepers/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /keepers
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /keepers` returns the `name` of all objects'
  garden_keepers:
    lookup:
      many: keepers
    arguments: {}
    attributes:
      id:
        wire: id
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
    read:
      method: GET
      path: /keepers
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_rack:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_rack
    read:
      method: GET
      path: /racks/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /racks
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /racks` returns the `name` of all objects'
  garden_racks:
    lookup:
      many: racks
    arguments: {}
    attributes:
      download_url:
        wire: download_url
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
      id:
        wire: id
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
      keepers:
        wire: keepers
        kind:
          list:
            object: brief_response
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
      shed:
        wire: shed
        kind:
          object: brief_response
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
      path: /racks
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_shed:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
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
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /sheds
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /sheds` returns the `name` of all objects'
  garden_sheds:
    lookup:
      many: sheds
    arguments: {}
    attributes:
      created_by:
        wire: created_by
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
      creation:
        wire: creation
        kind:
          object:
            mode:
              wire: mode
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
      filter:
        wire: filter
        kind:
          object:
            created_by:
              wire: created_by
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
      id:
        wire: id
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
      keeper:
        wire: keeper
        kind:
          object:
            html_url:
              wire: html_url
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
            id:
              wire: id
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
            summary:
              wire: summary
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
      last_modified_date_time:
        wire: last_modified_date_time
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
      rack:
        wire: rack
        kind:
          object:
            id:
              wire: id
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
      path: /sheds
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
references:
  garden_rack:
    keepers:
      resource: garden_keeper
      attribute: id
      evidence: operations
    shed_id:
      resource: garden_shed
      attribute: id
      evidence: operations
  garden_racks:
    keepers.id:
      resource: garden_keeper
      attribute: id
      evidence: name
    shed.id:
      resource: garden_shed
      attribute: id
      evidence: name
  garden_shed:
    keeper_id:
      resource: garden_keeper
      attribute: id
      evidence: operations
    rack.id:
      resource: garden_rack
      attribute: id
      evidence: operations
  garden_sheds:
    keeper.id:
      resource: garden_keeper
      attribute: id
      evidence: name
objects:
  brief_response:
    id:
      wire: id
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
    url:
      wire: url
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
skipped:
- subject: garden_rack
  reason: '`keepers_url` is left out: it is a link within the API; `keepers_url: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_rack
  reason: '`url` is left out: it is a link within the API; `url: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_racks
  reason: '`keepers_url` is left out: it is a link within the API; `keepers_url: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_racks
  reason: '`url` is left out: it is a link within the API; `url: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_shed
  reason: '`self` is left out: it is a link within the API; `self: {ignore: false}` keeps it'
  deliberate: true
- subject: garden_sheds
  reason: '`self` is left out: it is a link within the API; `self: {ignore: false}` keeps it'
  deliberate: true
