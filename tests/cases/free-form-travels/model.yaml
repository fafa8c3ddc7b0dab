name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_recipe:
    at: /recipes
    attributes:
      configuration:
        wire: configuration
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: json
        description: Whatever the cook wrote.
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the schema allows any value
      extra:
        wire: extra
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: json
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the schema allows any value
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
      meta:
        wire: meta
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: json
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the object has no named properties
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
        path: /recipes
        body: by_method
      read:
        method: GET
        path: /recipes/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /recipes/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /recipes/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /recipes
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/recipes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /recipes` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /recipes/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /recipes/{id}` scores 10: GET on the item (10); runner-up `GET /recipes` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /recipes/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /recipes/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /recipes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`recipe` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /recipes` contain the ids of their objects
data_sources:
  faults_recipe:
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
    attributes: faults_recipe
    read:
      method: GET
      path: /recipes/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /recipes
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /recipes` returns the `name` of all objects'
  faults_recipes:
    lookup:
      many: recipes
    arguments: {}
    attributes:
      configuration:
        wire: configuration
        kind: json
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: json
        description: Whatever the cook wrote.
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: kind.json
          because: the schema allows any value
      extra:
        wire: extra
        kind: json
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: json
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: kind.json
          because: the schema allows any value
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
      meta:
        wire: meta
        kind: json
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: json
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: kind.json
          because: the object has no named properties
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
      path: /recipes
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
