name: apiary
registry: acme/apiary
version: 0.1.0
title: Apiary
endpoint:
  default: ''
  environment: APIARY_ENDPOINT
extensions:
  cascades:
    apiary_hive:
      forced_by: force_destroy
      children:
      - resource: apiary_frame
        attribute: hive_id
        parent_attribute: id
    apiary_queen:
      forced_by: force_destroy_children
      children:
      - resource: apiary_queen
        attribute: mother
        parent_attribute: id
        stated: true
resources:
  apiary_frame:
    at: /hives/{hive_id}/frames
    attributes:
      hive_id:
        wire: hive_id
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
          because: it fills the path parameter `{hive_id}`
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
        path: /hives/{hive_id}/frames
        path_parameters:
          hive_id: hive_id
        body: by_method
      read:
        method: GET
        path: /hives/{hive_id}/frames/{id}
        path_parameters:
          hive_id: hive_id
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /hives/{hive_id}/frames/{id}
        path_parameters:
          hive_id: hive_id
          id: id
        body: by_method
      list:
        method: GET
        path: /hives/{hive_id}/frames
        path_parameters:
          hive_id: hive_id
        body: by_method
    import:
    - hive_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/hives/{hive_id}/frames/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /hives/{hive_id}/frames` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /hives/{hive_id}/frames/{id}` scores 10: GET on the item (10); runner-up `GET /hives/{hive_id}/frames` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /hives/{hive_id}/frames/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /hives/{hive_id}/frames` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`frame` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`hive_id` fills `{hive_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /hives/{hive_id}/frames` contain the ids of their objects
  apiary_hive:
    at: /hives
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
        path: /hives
        body: by_method
      read:
        method: GET
        path: /hives/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /hives/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /hives
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/hives/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /hives` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /hives/{id}` scores 10: GET on the item (10); runner-up `GET /hives` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /hives/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /hives` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`hive` is the last noun of its path'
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
      because: the elements of `GET /hives` contain the ids of their objects
    - rule: cascade.described
      because: the document says that its delete takes the `apiary_frame` objects whose `hive_id` refers to it
  apiary_queen:
    at: /queens
    attributes:
      force_destroy:
        wire: force_destroy
        kind: boolean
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
        - rule: removal.flag
          because: removing it restores the server's default, or else false
      hive_id:
        wire: hive_id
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
      mother:
        wire: mother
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
        path: /queens
        body: by_method
      read:
        method: GET
        path: /queens/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /queens/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /queens
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/queens/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /queens` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /queens/{id}` scores 10: GET on the item (10); runner-up `GET /queens` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /queens/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /queens` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`queen` is the last noun of its path'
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
      because: the elements of `GET /queens` contain the ids of their objects
    - rule: cascade.stated
      because: the mapping says that its delete takes the `apiary_queen` objects whose `mother` refers to it
data_sources:
  apiary_frame:
    lookup: one
    arguments:
      hive_id:
        wire: hive_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
    attributes: apiary_frame
    read:
      method: GET
      path: /hives/{hive_id}/frames/{id}
      path_parameters:
        hive_id: hive_id
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /hives/{hive_id}/frames
        path_parameters:
          hive_id: hive_id
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /hives/{hive_id}/frames` returns the `name` of all objects'
  apiary_frames:
    lookup:
      many: frames
    arguments:
      hive_id:
        wire: hive_id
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
      path: /hives/{hive_id}/frames
      path_parameters:
        hive_id: hive_id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  apiary_hive:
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
    attributes: apiary_hive
    read:
      method: GET
      path: /hives/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /hives
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /hives` returns the `name` of all objects'
  apiary_hives:
    lookup:
      many: hives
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
      path: /hives
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  apiary_queen:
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
    attributes: apiary_queen
    read:
      method: GET
      path: /queens/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /queens
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /queens` returns the `name` of all objects'
  apiary_queens:
    lookup:
      many: queens
    arguments: {}
    attributes:
      force_destroy:
        wire: force_destroy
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
      hive_id:
        wire: hive_id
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
      mother:
        wire: mother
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
      path: /queens
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
references:
  apiary_frame:
    hive_id:
      resource: apiary_hive
      attribute: id
      evidence: path
  apiary_frames:
    hive_id:
      resource: apiary_hive
      attribute: id
      evidence: path
  apiary_queen:
    hive_id:
      resource: apiary_hive
      attribute: id
      evidence: operations
