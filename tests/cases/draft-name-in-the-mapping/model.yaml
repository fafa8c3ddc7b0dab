name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_app:
    at: /acme-apps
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
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /acme-apps
        body: by_method
      read:
        method: GET
        path: /acme-apps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /acme-apps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/acme-apps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /acme-apps` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /acme-apps/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /acme-apps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.publishable
      because: '`app` does not repeat the provider''s name'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_cleaning_window:
    at: /cleaning_windows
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
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /cleaning_windows
        body: by_method
      read:
        method: GET
        path: /cleaning_windows/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /cleaning_windows/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/cleaning_windows/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /cleaning_windows` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /cleaning_windows/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /cleaning_windows/{id}` scores 10: DELETE on the item (10)'
    - rule: name.publishable
      because: '`cleaning_window` is singular'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_invoice_type:
    at: /invoices/config/types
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
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /invoices/config/types
        body: by_method
      read:
        method: GET
        path: /invoices/config/types/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /invoices/config/types/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/invoices/config/types/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /invoices/config/types` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /invoices/config/types/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /invoices/config/types/{id}` scores 10: DELETE on the item (10)'
    - rule: name.publishable
      because: '`invoice_type` begins with its subject'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_parcel_template:
    at: /parcels/config/templates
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
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /parcels/config/templates
        body: by_method
      read:
        method: GET
        path: /parcels/config/templates/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /parcels/config/templates/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/parcels/config/templates/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /parcels/config/templates` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /parcels/config/templates/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /parcels/config/templates/{id}` scores 10: DELETE on the item (10)'
    - rule: name.publishable
      because: '`parcel_template` begins with its subject'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_robot_task_task:
    at: /robot_tasks/tasks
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
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: mapping.attribute
          because: the mapping sets `sensitive`
    operations:
      create:
        method: POST
        path: /robot_tasks/tasks
        body: by_method
      read:
        method: GET
        path: /robot_tasks/tasks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /robot_tasks/tasks/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/robot_tasks/tasks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /robot_tasks/tasks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /robot_tasks/tasks/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /robot_tasks/tasks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.former
      because: '`robot_task_task` is an earlier form of its name, which the mapping uses'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_app:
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
    attributes: acme_app
    read:
      method: GET
      path: /acme-apps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_cleaning_window:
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
    attributes: acme_cleaning_window
    read:
      method: GET
      path: /cleaning_windows/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_invoice_type:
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
    attributes: acme_invoice_type
    read:
      method: GET
      path: /invoices/config/types/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_parcel_template:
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
    attributes: acme_parcel_template
    read:
      method: GET
      path: /parcels/config/templates/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_robot_task_task:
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
    attributes: acme_robot_task_task
    read:
      method: GET
      path: /robot_tasks/tasks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
