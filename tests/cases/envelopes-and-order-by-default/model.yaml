name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    attributes:
      data:
        wire: data
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
      sorts:
        wire: sorts
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        validators:
        - unique
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.mapping
          because: '`defaults.order` says so'
      steps:
        wire: steps
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: mapping.attribute
          because: the mapping says so
      tags:
        wire: tags
        kind:
          set: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.mapping
          because: '`defaults.order` says so'
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
        unwraps: /payload
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /payload
      update:
        method: PATCH
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /payload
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
    - rule: create.post_collection
      because: a POST on the collection makes one
    - rule: update.covers_create
      because: '`PATCH /beds/{id}` takes 6 of the 6 fields that a create takes'
  garden_pot:
    attributes:
      data:
        wire: data
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
      sorts:
        wire: sorts
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: unordered
        validators:
        - unique
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.mapping
          because: '`defaults.order` says so'
      steps:
        wire: steps
        kind:
          set: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.mapping
          because: '`defaults.order` says so'
      tags:
        wire: tags
        kind:
          set: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: collection.mapping
          because: '`defaults.order` says so'
    operations:
      create:
        method: POST
        path: /pots
        body: by_method
      read:
        method: GET
        path: /pots/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /pots/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /pots/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: create.post_collection
      because: a POST on the collection makes one
    - rule: update.covers_create
      because: '`PATCH /pots/{id}` takes 6 of the 6 fields that a create takes'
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
      unwraps: /payload
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  garden_pot:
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
    attributes: garden_pot
    read:
      method: GET
      path: /pots/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
