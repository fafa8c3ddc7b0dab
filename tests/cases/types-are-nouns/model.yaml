name: town
registry: acme/town
version: 0.1.0
title: Town
endpoint:
  default: ''
  environment: TOWN_ENDPOINT
resources:
  town_account:
    at: /accounts
    description: postCollectionResource-account-post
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /accounts
        body: by_method
      read:
        method: GET
        path: /accounts/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /accounts/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /accounts
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/accounts/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /accounts` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /accounts/{id}` scores 10: GET on the item (10); runner-up `GET /accounts` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /accounts/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /accounts` scores 10: GET on the collection (10)'
    - rule: name.api_noun
      because: '`account` has no verb and no word of a framework'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /accounts` contain the ids of their objects
    - rule: page.borrowed
      because: its description is the title of an operation
  town_dog:
    at: /dogs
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /dogs
        body: by_method
      read:
        method: GET
        path: /dogs/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /dogs/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/dogs/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /dogs` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /dogs/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /dogs/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`dog` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  town_hero:
    at: /heroes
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /heroes
        body: by_method
      read:
        method: GET
        path: /heroes/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /heroes/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /heroes
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/heroes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /heroes` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /heroes/{id}` scores 10: GET on the item (10); runner-up `GET /heroes` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /heroes/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /heroes` scores 10: GET on the collection (10)'
    - rule: name.api_noun
      because: '`hero` is spelled as in the document'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /heroes` contain the ids of their objects
  town_postgres:
    at: /postgres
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /postgres
        body: by_method
      read:
        method: GET
        path: /postgres/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /postgres/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /postgres
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/postgres/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /postgres` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /postgres/{id}` scores 10: GET on the item (10); runner-up `GET /postgres` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /postgres/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /postgres` scores 10: GET on the collection (10)'
    - rule: name.api_noun
      because: '`postgres` is spelled as in the document'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /postgres` contain the ids of their objects
  town_vanity:
    at: /vanity
    description: Enable vanity servers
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
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: identity.path_parameter
          because: it fills the path parameter `{name}`
    operations:
      create:
        method: PUT
        path: /vanity/{name}
        path_parameters:
          name: name
        body: by_method
      read:
        method: GET
        path: /vanity/{name}
        path_parameters:
          name: name
        body: by_method
      update:
        method: PUT
        path: /vanity/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /vanity/{name}
        path_parameters:
          name: name
        body: by_method
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/vanity/{name}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /vanity/{name}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /vanity/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /vanity/{name}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /vanity/{name}` scores 10: DELETE on the item (10)'
    - rule: name.api_noun
      because: '`vanity` has no verb and no word of a framework'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  town_account:
    description: postCollectionResource-account-post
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
    attributes: town_account
    read:
      method: GET
      path: /accounts/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /accounts
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /accounts` returns the `name` of all objects'
    - rule: page.borrowed
      because: its description is the title of an operation
  town_accounts:
    lookup:
      many: accounts
    arguments: {}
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
      path: /accounts
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  town_dog:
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
    attributes: town_dog
    read:
      method: GET
      path: /dogs/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  town_dogs_by_filter:
    lookup:
      many: dogs
    arguments:
      q:
        wire: q
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      path: /dogs/search
      query:
        q:
          attribute: q
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  town_dogs_by_tags:
    lookup:
      many: dogs
    arguments:
      tags:
        wire: tags
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      path: /dogs/findByTags
      query:
        tags:
          attribute: tags
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  town_hero:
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
    attributes: town_hero
    read:
      method: GET
      path: /heroes/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /heroes
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /heroes` returns the `name` of all objects'
  town_heroes:
    lookup:
      many: heroes
    arguments: {}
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
      path: /heroes
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  town_postgres:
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
    attributes: town_postgres
    read:
      method: GET
      path: /postgres/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /postgres
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /postgres` returns the `name` of all objects'
  town_postgres_list:
    lookup:
      many: postgres
    arguments: {}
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
      path: /postgres
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  town_vanity:
    description: Enable vanity servers
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: town_vanity
    read:
      method: GET
      path: /vanity/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
candidates:
  account_hero:
    at: /accounts/{id}/hero
    doubts:
    - rule: create.view
      because: '`PUT /accounts/{id}/hero` links objects by their URLs'
      confidence: low
      alternatives:
      - 'create: PUT /accounts/{id}/hero'
skipped:
- subject: /accounts/{id}/hero
  reason: 'no resource: confidence is low, because `PUT /accounts/{id}/hero` links objects by their URLs; `account_hero: /accounts/{id}/hero` under `resources` confirms it'
- subject: /dogs/findByTags
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: /dogs/search
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: DELETE /accounts/{id}/hero
  reason: '`account_hero` cannot be a resource: confidence is low, because `PUT /accounts/{id}/hero` links objects by their URLs; `account_hero: /accounts/{id}/hero` under `resources` confirms it'
- subject: GET /accounts/{id}/hero
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: PUT /accounts/{id}/hero
  reason: '`account_hero` cannot be a resource: confidence is low, because `PUT /accounts/{id}/hero` links objects by their URLs; `account_hero: /accounts/{id}/hero` under `resources` confirms it'
