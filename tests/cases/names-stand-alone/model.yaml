name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_client:
    at: /clients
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /clients
        body: by_method
      read:
        method: GET
        path: /clients/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /clients/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/clients/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /clients` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /clients/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /clients/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`client` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_client_mapper:
    at: /clients/{id1}/mappers/models
    attributes:
      client_id:
        wire: id1
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{id1}`
        - rule: name.standalone
          because: 'it is named after its collection; `attributes: {id1: {}}` undoes that'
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
          because: it fills the path parameter `{id2}`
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /clients/{id1}/mappers/models
        path_parameters:
          id1: client_id
        body: by_method
      read:
        method: GET
        path: /clients/{id1}/mappers/models/{id2}
        path_parameters:
          id1: client_id
          id2: id
        body: by_method
      delete:
        method: DELETE
        path: /clients/{id1}/mappers/models/{id2}
        path_parameters:
          id1: client_id
          id2: id
        body: by_method
    import:
    - client_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/clients/{id1}/mappers/models/{id2}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /clients/{id1}/mappers/models` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /clients/{id1}/mappers/models/{id2}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /clients/{id1}/mappers/models/{id2}` scores 10: DELETE on the item (10)'
    - rule: name.standalone
      because: '`client_mapper` is the term of its schema; `resources: {mapper_model: {}}` undoes that'
    - rule: identity.candidates
      because: '`id` is assigned by the server; runner-up `name` is a required argument'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`client_id` fills `{id1}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id2}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_client_token:
    at: /clients-tokens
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /clients-tokens
        body: by_method
      read:
        method: GET
        path: /clients-tokens/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /clients-tokens/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/clients-tokens/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /clients-tokens` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /clients-tokens/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /clients-tokens/{id}` scores 10: DELETE on the item (10)'
    - rule: name.standalone
      because: '`client_token` begins with a singular; `resources: {clients_token: {}}` undoes that'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_ferry_account:
    at: /integrations/ferry/accounts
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /integrations/ferry/accounts
        body: by_method
      read:
        method: GET
        path: /integrations/ferry/accounts/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /integrations/ferry/accounts/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/integrations/ferry/accounts/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /integrations/ferry/accounts` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /integrations/ferry/accounts/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /integrations/ferry/accounts/{id}` scores 10: DELETE on the item (10)'
    - rule: name.group
      because: '`ferry_account` begins with the group of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_ferry_account_resource:
    at: /integrations/ferry/accounts/{account_id}/resources
    attributes:
      account_id:
        wire: account_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{account_id}`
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /integrations/ferry/accounts/{account_id}/resources
        path_parameters:
          account_id: account_id
        body: by_method
      read:
        method: GET
        path: /integrations/ferry/accounts/{account_id}/resources/{id}
        path_parameters:
          account_id: account_id
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /integrations/ferry/accounts/{account_id}/resources/{id}
        path_parameters:
          account_id: account_id
          id: id
        body: by_method
    import:
    - account_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/integrations/ferry/accounts/{account_id}/resources/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /integrations/ferry/accounts/{account_id}/resources` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /integrations/ferry/accounts/{account_id}/resources/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /integrations/ferry/accounts/{account_id}/resources/{id}` scores 10: DELETE on the item (10)'
    - rule: name.standalone
      because: '`ferry_account_resource` keeps its parent''s qualifier; `resources: {account_resource: {}}` undoes that'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`account_id` fills `{account_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_number_plugin:
    at: /numbers/{resource_id}/plugins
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
      number_id:
        wire: resource_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{resource_id}`
        - rule: name.standalone
          because: 'it is named after its collection; `attributes: {resource_id: {}}` undoes that'
    operations:
      create:
        method: POST
        path: /numbers/{resource_id}/plugins
        path_parameters:
          resource_id: number_id
        body: by_method
      read:
        method: GET
        path: /numbers/{resource_id}/plugins/{id}
        path_parameters:
          id: id
          resource_id: number_id
        body: by_method
      delete:
        method: DELETE
        path: /numbers/{resource_id}/plugins/{id}
        path_parameters:
          id: id
          resource_id: number_id
        body: by_method
    import:
    - number_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/numbers/{resource_id}/plugins/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /numbers/{resource_id}/plugins` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /numbers/{resource_id}/plugins/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /numbers/{resource_id}/plugins/{id}` scores 10: DELETE on the item (10)'
    - rule: name.parent
      because: '`number_plugin` begins with its parent'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`number_id` fills `{resource_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_project_item:
    at: /projects/{project_id}/items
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
      project_id:
        wire: project_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{project_id}`
    operations:
      create:
        method: POST
        path: /projects/{project_id}/items
        path_parameters:
          project_id: project_id
        body: by_method
      read:
        method: GET
        path: /projects/{project_id}/items/{id}
        path_parameters:
          id: id
          project_id: project_id
        body: by_method
      delete:
        method: DELETE
        path: /projects/{project_id}/items/{id}
        path_parameters:
          id: id
          project_id: project_id
        body: by_method
    import:
    - project_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/projects/{project_id}/items/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /projects/{project_id}/items` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /projects/{project_id}/items/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /projects/{project_id}/items/{id}` scores 10: DELETE on the item (10)'
    - rule: name.standalone
      because: '`project_item` qualifies a generic noun; `resources: {item: {}}` undoes that'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`project_id` fills `{project_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_realm:
    at: /{realm}
    attributes:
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
      realm:
        wire: realm
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: identity.path_parameter
          because: it fills the path parameter `{realm}`
    operations:
      create:
        method: PUT
        path: /{realm}
        path_parameters:
          realm: realm
        body: by_method
      read:
        method: GET
        path: /{realm}
        path_parameters:
          realm: realm
        body: by_method
      update:
        method: PUT
        path: /{realm}
        path_parameters:
          realm: realm
        body: by_method
      delete:
        method: DELETE
        path: /{realm}
        path_parameters:
          realm: realm
        body: by_method
    import:
    - realm
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/{realm}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /{realm}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /{realm}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /{realm}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /{realm}` scores 10: DELETE on the item (10)'
    - rule: name.standalone
      because: '`realm` is named after its key or schema; `resources: {root: {}}` undoes that'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`realm` fills `{realm}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_resource:
    at: /resources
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /resources
        body: by_method
      read:
        method: GET
        path: /resources/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /resources/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/resources/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /resources` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /resources/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /resources/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`resource` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_resource_label:
    at: /resources/{resource_id}/labels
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
      resource_id:
        wire: resource_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{resource_id}`
    operations:
      create:
        method: POST
        path: /resources/{resource_id}/labels
        path_parameters:
          resource_id: resource_id
        body: by_method
      read:
        method: GET
        path: /resources/{resource_id}/labels/{id}
        path_parameters:
          id: id
          resource_id: resource_id
        body: by_method
      delete:
        method: DELETE
        path: /resources/{resource_id}/labels/{id}
        path_parameters:
          id: id
          resource_id: resource_id
        body: by_method
    import:
    - resource_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/resources/{resource_id}/labels/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /resources/{resource_id}/labels` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /resources/{resource_id}/labels/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /resources/{resource_id}/labels/{id}` scores 10: DELETE on the item (10)'
    - rule: name.parent
      because: '`resource_label` begins with its parent'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`resource_id` fills `{resource_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_sip_domain:
    at: /sip/domains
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /sip/domains
        body: by_method
      read:
        method: GET
        path: /sip/domains/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sip/domains/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sip/domains/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sip/domains` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sip/domains/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /sip/domains/{id}` scores 10: DELETE on the item (10)'
    - rule: name.group
      because: '`sip_domain` begins with the group of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_sip_domain_call_mapping:
    at: /sip/domains/{domain_id}/auth/calls/mappings
    attributes:
      domain_id:
        wire: domain_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{domain_id}`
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /sip/domains/{domain_id}/auth/calls/mappings
        path_parameters:
          domain_id: domain_id
        body: by_method
      read:
        method: GET
        path: /sip/domains/{domain_id}/auth/calls/mappings/{id}
        path_parameters:
          domain_id: domain_id
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sip/domains/{domain_id}/auth/calls/mappings/{id}
        path_parameters:
          domain_id: domain_id
          id: id
        body: by_method
    import:
    - domain_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sip/domains/{domain_id}/auth/calls/mappings/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sip/domains/{domain_id}/auth/calls/mappings` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sip/domains/{domain_id}/auth/calls/mappings/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /sip/domains/{domain_id}/auth/calls/mappings/{id}` scores 10: DELETE on the item (10)'
    - rule: name.standalone
      because: '`sip_domain_call_mapping` keeps its parent''s qualifier; `resources: {call_mapping: {}}` undoes that'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`domain_id` fills `{domain_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_sip_domain_rule:
    at: /sip/domains/{domain_id}/rules
    attributes:
      domain_id:
        wire: domain_id
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{domain_id}`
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
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
    operations:
      create:
        method: POST
        path: /sip/domains/{domain_id}/rules
        path_parameters:
          domain_id: domain_id
        body: by_method
      read:
        method: GET
        path: /sip/domains/{domain_id}/rules/{id}
        path_parameters:
          domain_id: domain_id
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sip/domains/{domain_id}/rules/{id}
        path_parameters:
          domain_id: domain_id
          id: id
        body: by_method
    import:
    - domain_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sip/domains/{domain_id}/rules/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sip/domains/{domain_id}/rules` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sip/domains/{domain_id}/rules/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /sip/domains/{domain_id}/rules/{id}` scores 10: DELETE on the item (10)'
    - rule: name.standalone
      because: '`sip_domain_rule` keeps its parent''s qualifier; `resources: {domain_rule: {}}` undoes that'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`domain_id` fills `{domain_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_client:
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
    attributes: garden_client
    read:
      method: GET
      path: /clients/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_client_mapper:
    lookup: one
    arguments:
      client_id:
        wire: id1
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_client_mapper
    read:
      method: GET
      path: /clients/{id1}/mappers/models/{id2}
      path_parameters:
        id1: client_id
        id2: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_client_token:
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
    attributes: garden_client_token
    read:
      method: GET
      path: /clients-tokens/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_ferry_account:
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
    attributes: garden_ferry_account
    read:
      method: GET
      path: /integrations/ferry/accounts/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_ferry_account_resource:
    lookup: one
    arguments:
      account_id:
        wire: account_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_ferry_account_resource
    read:
      method: GET
      path: /integrations/ferry/accounts/{account_id}/resources/{id}
      path_parameters:
        account_id: account_id
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_number_plugin:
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
      number_id:
        wire: resource_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_number_plugin
    read:
      method: GET
      path: /numbers/{resource_id}/plugins/{id}
      path_parameters:
        id: id
        resource_id: number_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_project_item:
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
      project_id:
        wire: project_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_project_item
    read:
      method: GET
      path: /projects/{project_id}/items/{id}
      path_parameters:
        id: id
        project_id: project_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_realm:
    lookup: one
    arguments:
      realm:
        wire: realm
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_realm
    read:
      method: GET
      path: /{realm}
      path_parameters:
        realm: realm
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_resource:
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
    attributes: garden_resource
    read:
      method: GET
      path: /resources/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_resource_label:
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
      resource_id:
        wire: resource_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_resource_label
    read:
      method: GET
      path: /resources/{resource_id}/labels/{id}
      path_parameters:
        id: id
        resource_id: resource_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_sip_domain:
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
    attributes: garden_sip_domain
    read:
      method: GET
      path: /sip/domains/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_sip_domain_call_mapping:
    lookup: one
    arguments:
      domain_id:
        wire: domain_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_sip_domain_call_mapping
    read:
      method: GET
      path: /sip/domains/{domain_id}/auth/calls/mappings/{id}
      path_parameters:
        domain_id: domain_id
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_sip_domain_rule:
    lookup: one
    arguments:
      domain_id:
        wire: domain_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_sip_domain_rule
    read:
      method: GET
      path: /sip/domains/{domain_id}/rules/{id}
      path_parameters:
        domain_id: domain_id
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
references:
  garden_client_mapper:
    client_id:
      resource: garden_client
      attribute: id
      evidence: path
  garden_ferry_account_resource:
    account_id:
      resource: garden_ferry_account
      attribute: id
      evidence: path
  garden_resource_label:
    resource_id:
      resource: garden_resource
      attribute: id
      evidence: path
  garden_sip_domain_call_mapping:
    domain_id:
      resource: garden_sip_domain
      attribute: id
      evidence: path
  garden_sip_domain_rule:
    domain_id:
      resource: garden_sip_domain
      attribute: id
      evidence: path
