# Written by `gen install`. Do not edit. CRC-32: dbf66d00
format_version: 2
mapping_version: 5
name: mill
registry: example.com/test/mill
version: 0.1.0
title: Mill
endpoint:
  default: https://mill.invalid
  environment: MILL_ENDPOINT
parameters:
  team_id:
    environment: MILL_TEAM_ID
resources:
  mill_sack:
    at: /sacks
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: rye
        description: Optional. The label on the sack.
        reasons:
        - rule: presence.required
          because: the create request requires it
      note:
        wire: note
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
      password:
        wire: password
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.write_only
          because: the document marks it as write-only
      pin:
        wire: pin
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        write_only: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.write_only
          because: the document marks it as write-only
        - rule: mapping.attribute
          because: the mapping sets `version`, `write_only`
      pin_version:
        wire: pin_version
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: never
        returned: never
        equality: exact
        description: The version of `pin`, which Terraform does not store. It increases automatically when that value changes. If you set it, change it to send a new value.
        reasons:
        - rule: mapping.version
          because: the mapping sets it
      team_id:
        wire: teamId
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_scope
          because: 'it is an optional scope of many operations; `provider: {parameters: {team_id: {in: []}}}` turns this off'
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `team_id`
      weight:
        wire: weight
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
        path: /sacks
        query:
          teamId:
            attribute: team_id
        body: by_method
      read:
        method: GET
        path: /sacks/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
      update:
        method: PATCH
        path: /sacks/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /sacks/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
    from_provider:
      team_id: team_id
    import:
    - id
    on_destroy: delete
    versions:
      pin: pin_version
    schema_version: 0
    state:
      import_formats:
      - '{id}'
      - '{team_id}/{id}'
    reasons:
    - rule: group.item
      because: '`/sacks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sacks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sacks/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /sacks/{id}` scores 9: PATCH on the item with 6 of the create''s 6 fields (9)'
    - rule: delete.item
      because: '`DELETE /sacks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`sack` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
  mill_settings:
    at: /settings
    attributes:
      sign:
        wire: sign
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        clear: empty
        reset: server
        equality: exact
        reasons:
        - rule: presence.imported_setting
          because: 'a setting that was never configured keeps its value; `sign: {optional: true}` clears it'
      speed:
        wire: speed
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset:
          to:
            number: '12'
        equality: exact
        description: The API's default is `12`.
        reasons:
        - rule: presence.server_default
          because: the document specifies a default, which the server fills in
        - rule: removal.default
          because: removing it restores the documented default
        - rule: removal.keeps_imported
          because: after an import, the value that the setting has counts as its default
    operations:
      create:
        method: PATCH
        path: /settings
        body: by_method
      read:
        method: GET
        path: /settings
        body: by_method
      update:
        method: PATCH
        path: /settings
        body: by_method
    import: []
    on_destroy: forget
    schema_version: 0
    doubts:
    - rule: delete.none
      because: no operation deletes it
      confidence: medium
      alternatives:
      - 'on_destroy: forget'
    reasons:
    - rule: singleton
      because: one object is read and written at a fixed path
    - rule: create.singleton
      because: '`PATCH /settings` scores 5: PATCH on the singleton (5)'
    - rule: read.singleton
      because: '`GET /settings` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PATCH /settings` scores 5: PATCH on the singleton (5)'
    - rule: name.noun
      because: '`settings` is the last noun of its path'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
  mill_stone:
    at: /stones
    attributes:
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
    operations:
      create:
        method: POST
        path: /stones
        body: by_method
      read:
        method: GET
        path: /stones/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /stones/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /stones/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /stones
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/stones/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /stones` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /stones/{id}` scores 10: GET on the item (10); runner-up `GET /stones` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /stones/{id}` scores 9: PATCH on the item with 3 of the create''s 3 fields (9)'
    - rule: delete.item
      because: '`DELETE /stones/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /stones` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`stone` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /stones` contain the ids of their objects
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
data_sources:
  mill_sack:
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
      team_id:
        wire: teamId
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
    attributes: mill_sack
    read:
      method: GET
      path: /sacks/{id}
      path_parameters:
        id: id
      query:
        teamId:
          attribute: team_id
      body: by_method
    from_provider:
      team_id: team_id
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
  mill_settings:
    lookup: one
    arguments: {}
    attributes: mill_settings
    read:
      method: GET
      path: /settings
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
  mill_stone:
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
    attributes: mill_stone
    read:
      method: GET
      path: /stones/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /stones
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /stones` returns the `name` of all objects'
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
  mill_stones:
    lookup:
      many: stones
    arguments: {}
    attributes:
      description:
        wire: description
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
    read:
      method: GET
      path: /stones
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
docs: false
