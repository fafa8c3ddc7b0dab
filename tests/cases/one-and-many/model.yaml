name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_address:
    at: /addresses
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
    operations:
      create:
        method: POST
        path: /addresses
        body: by_method
      read:
        method: GET
        path: /addresses/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /addresses/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /addresses/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /addresses
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/addresses/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /addresses` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /addresses/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /addresses/{id}` scores 10: GET on the item (10); runner-up `GET /addresses` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /addresses/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /addresses/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /addresses` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`address` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /addresses` contain the ids of their objects
  garden_analysis:
    at: /analyses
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
    operations:
      create:
        method: POST
        path: /analyses
        body: by_method
      read:
        method: GET
        path: /analyses/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /analyses/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /analyses/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /analyses
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/analyses/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /analyses` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /analyses/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /analyses/{id}` scores 10: GET on the item (10); runner-up `GET /analyses` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /analyses/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /analyses/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /analyses` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`analysis` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /analyses` contain the ids of their objects
  garden_cache:
    at: /caches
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
    operations:
      create:
        method: POST
        path: /caches
        body: by_method
      read:
        method: GET
        path: /caches/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /caches/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /caches/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /caches
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/caches/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /caches` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /caches/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /caches/{id}` scores 10: GET on the item (10); runner-up `GET /caches` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /caches/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /caches/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /caches` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`cache` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /caches` contain the ids of their objects
  garden_child:
    at: /children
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
    operations:
      create:
        method: POST
        path: /children
        body: by_method
      read:
        method: GET
        path: /children/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /children/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /children/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /children
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/children/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /children` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /children/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /children/{id}` scores 10: GET on the item (10); runner-up `GET /children` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /children/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /children/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /children` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`child` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /children` contain the ids of their objects
  garden_dns_zone:
    at: /DNSZones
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
    operations:
      create:
        method: POST
        path: /DNSZones
        body: by_method
      read:
        method: GET
        path: /DNSZones/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /DNSZones/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /DNSZones/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /DNSZones
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/DNSZones/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /DNSZones` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /DNSZones/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /DNSZones/{id}` scores 10: GET on the item (10); runner-up `GET /DNSZones` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /DNSZones/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /DNSZones/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /DNSZones` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`dns_zone` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /DNSZones` contain the ids of their objects
  garden_index:
    at: /indices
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
    operations:
      create:
        method: POST
        path: /indices
        body: by_method
      read:
        method: GET
        path: /indices/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /indices/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /indices/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /indices
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/indices/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /indices` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /indices/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /indices/{id}` scores 10: GET on the item (10); runner-up `GET /indices` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /indices/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /indices/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /indices` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`index` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /indices` contain the ids of their objects
  garden_person:
    at: /people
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
    operations:
      create:
        method: POST
        path: /people
        body: by_method
      read:
        method: GET
        path: /people/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /people/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /people/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /people
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/people/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /people` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /people/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /people/{id}` scores 10: GET on the item (10); runner-up `GET /people` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /people/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /people/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /people` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`person` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /people` contain the ids of their objects
  garden_policy:
    at: /policies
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
    operations:
      create:
        method: POST
        path: /policies
        body: by_method
      read:
        method: GET
        path: /policies/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /policies/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /policies/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /policies
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/policies/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /policies` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /policies/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /policies/{id}` scores 10: GET on the item (10); runner-up `GET /policies` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /policies/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /policies/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /policies` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`policy` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /policies` contain the ids of their objects
  garden_series:
    at: /series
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
    operations:
      create:
        method: POST
        path: /series
        body: by_method
      read:
        method: GET
        path: /series/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /series/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /series/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /series
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/series/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /series` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /series/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /series/{id}` scores 10: GET on the item (10); runner-up `GET /series` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /series/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /series/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /series` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`series` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /series` contain the ids of their objects
  garden_ssh_key:
    at: /ssh-keys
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
    operations:
      create:
        method: POST
        path: /ssh-keys
        body: by_method
      read:
        method: GET
        path: /ssh-keys/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /ssh-keys/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /ssh-keys/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /ssh-keys
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ssh-keys/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ssh-keys` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /ssh-keys/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ssh-keys/{id}` scores 10: GET on the item (10); runner-up `GET /ssh-keys` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /ssh-keys/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /ssh-keys/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /ssh-keys` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`ssh_key` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /ssh-keys` contain the ids of their objects
  garden_status:
    at: /statuses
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
    operations:
      create:
        method: POST
        path: /statuses
        body: by_method
      read:
        method: GET
        path: /statuses/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /statuses/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /statuses/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /statuses
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/statuses/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /statuses` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /statuses/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /statuses/{id}` scores 10: GET on the item (10); runner-up `GET /statuses` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /statuses/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /statuses/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /statuses` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`status` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /statuses` contain the ids of their objects
data_sources:
  garden_address:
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
    attributes: garden_address
    read:
      method: GET
      path: /addresses/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /addresses
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /addresses` returns the `name` of all objects'
  garden_addresses:
    lookup:
      many: addresses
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
      path: /addresses
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_analyses:
    lookup:
      many: analyses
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
      path: /analyses
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_analysis:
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
    attributes: garden_analysis
    read:
      method: GET
      path: /analyses/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /analyses
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /analyses` returns the `name` of all objects'
  garden_cache:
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
    attributes: garden_cache
    read:
      method: GET
      path: /caches/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /caches
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /caches` returns the `name` of all objects'
  garden_caches:
    lookup:
      many: caches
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
      path: /caches
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_child:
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
    attributes: garden_child
    read:
      method: GET
      path: /children/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /children
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /children` returns the `name` of all objects'
  garden_children:
    lookup:
      many: children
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
      path: /children
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_dns_zone:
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
    attributes: garden_dns_zone
    read:
      method: GET
      path: /DNSZones/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /DNSZones
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /DNSZones` returns the `name` of all objects'
  garden_dns_zones:
    lookup:
      many: dns_zones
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
      path: /DNSZones
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_index:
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
    attributes: garden_index
    read:
      method: GET
      path: /indices/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /indices
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /indices` returns the `name` of all objects'
  garden_indices:
    lookup:
      many: indices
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
      path: /indices
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_people:
    lookup:
      many: people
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
      path: /people
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_person:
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
    attributes: garden_person
    read:
      method: GET
      path: /people/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /people
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /people` returns the `name` of all objects'
  garden_policies:
    lookup:
      many: policies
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
      path: /policies
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_policy:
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
    attributes: garden_policy
    read:
      method: GET
      path: /policies/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /policies
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /policies` returns the `name` of all objects'
  garden_series:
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
    attributes: garden_series
    read:
      method: GET
      path: /series/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /series
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /series` returns the `name` of all objects'
  garden_series_list:
    lookup:
      many: series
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
      path: /series
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_ssh_key:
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
    attributes: garden_ssh_key
    read:
      method: GET
      path: /ssh-keys/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /ssh-keys
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /ssh-keys` returns the `name` of all objects'
  garden_ssh_keys:
    lookup:
      many: ssh_keys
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
      path: /ssh-keys
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  garden_status:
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
    attributes: garden_status
    read:
      method: GET
      path: /statuses/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /statuses
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /statuses` returns the `name` of all objects'
  garden_statuses:
    lookup:
      many: statuses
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
      path: /statuses
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
