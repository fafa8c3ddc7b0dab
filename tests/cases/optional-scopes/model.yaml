name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example.com
  environment: GARDEN_ENDPOINT
parameters:
  team_id:
    environment: GARDEN_TEAM_ID
    description: The team that owns the object.
  x_tenant:
    environment: GARDEN_X_TENANT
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
      team_id:
        wire: teamId
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: The team that owns the object. Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_scope
          because: 'it is an optional scope of many operations; `provider: {parameters: {team_id: {in: []}}}` turns this off'
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `team_id`
      x_tenant:
        wire: X-Tenant
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: Defaults to the provider's `x_tenant`.
        reasons:
        - rule: provider.optional_scope
          because: 'it is an optional scope of many operations; `provider: {parameters: {x_tenant: {in: []}}}` turns this off'
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `x_tenant`
    operations:
      create:
        method: POST
        path: /beds
        query:
          teamId:
            attribute: team_id
        headers:
          X-Tenant:
            attribute: x_tenant
        body: by_method
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        headers:
          X-Tenant:
            attribute: x_tenant
        body: by_method
      update:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        headers:
          X-Tenant:
            attribute: x_tenant
        body: by_method
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        headers:
          X-Tenant:
            attribute: x_tenant
        body: by_method
      list:
        method: GET
        path: /beds
        query:
          teamId:
            attribute: team_id
        headers:
          X-Tenant:
            attribute: x_tenant
        body: by_method
    from_provider:
      team_id: team_id
      x_tenant: x_tenant
    import:
    - id
    on_destroy: delete
    find:
      method: GET
      path: /beds
      query:
        teamId:
          attribute: team_id
      headers:
        X-Tenant:
          attribute: x_tenant
      body: by_method
      among:
        name: name
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 10: POST on the collection (10); runner-up `PUT /beds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10); runner-up `GET /beds` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /beds` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: identity.find
      because: the create response may lack the id, and `GET /beds` lists objects with their `name`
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
    - rule: lock.entry
      because: '`provider.parameters` is `b3bfae32`, `shared parameters` is `b3bfae32`'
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      team_id:
        wire: teamId
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_scope
          because: 'it is an optional scope of many operations; `provider: {parameters: {team_id: {in: []}}}` turns this off'
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `team_id`
    operations:
      create:
        method: POST
        path: /ponds
        query:
          teamId:
            attribute: team_id
        body: by_method
      read:
        method: GET
        path: /ponds/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
      update:
        method: PUT
        path: /ponds/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
      delete:
        method: DELETE
        path: /ponds/{id}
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
    schema_version: 0
    state:
      import_formats:
      - '{id}'
      - '{team_id}/{id}'
    reasons:
    - rule: group.item
      because: '`/ponds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ponds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /ponds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ponds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /ponds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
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
    - rule: lock.entry
      because: '`provider.parameters` is `b3bfae32`, `shared parameters` is `b3bfae32`'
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
      team_id:
        wire: teamId
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: The team that owns the object. Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
      x_tenant:
        wire: X-Tenant
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: Defaults to the provider's `x_tenant`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
      query:
        teamId:
          attribute: team_id
      headers:
        X-Tenant:
          attribute: x_tenant
      body: by_method
    from_provider:
      team_id: team_id
      x_tenant: x_tenant
    search:
      list:
        method: GET
        path: /beds
        query:
          teamId:
            attribute: team_id
        headers:
          X-Tenant:
            attribute: x_tenant
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /beds` returns the `name` of all objects'
    - rule: lock.entry
      because: '`provider.parameters` is `b3bfae32`, `shared parameters` is `b3bfae32`'
  garden_beds:
    lookup:
      many: beds
    arguments:
      pretty:
        wire: pretty
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      project:
        wire: project
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      team_id:
        wire: teamId
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: The team that owns the object. Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `team_id`
      x_tenant:
        wire: X-Tenant
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: Defaults to the provider's `x_tenant`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `x_tenant`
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
      path: /beds
      query:
        pretty:
          attribute: pretty
        project:
          attribute: project
        teamId:
          attribute: team_id
      headers:
        X-Tenant:
          attribute: x_tenant
      body: by_method
    from_provider:
      team_id: team_id
      x_tenant: x_tenant
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`provider.parameters` is `b3bfae32`, `shared parameters` is `b3bfae32`'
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
      team_id:
        wire: teamId
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        handling:
          optional_default: true
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
    attributes: garden_pond
    read:
      method: GET
      path: /ponds/{id}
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
      because: '`provider.parameters` is `b3bfae32`, `shared parameters` is `b3bfae32`'
