name: marina
registry: acme/marina
version: 0.1.0
title: Marina
endpoint:
  default: ''
  environment: MARINA_ENDPOINT
resources:
  marina_boat:
    at: /piers/{pierId}/boats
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
          because: it fills the path parameter `{boatId}`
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
      owner_id:
        wire: ownerId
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
      pier_id:
        wire: pierId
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
          because: it fills the path parameter `{pierId}`
    operations:
      create:
        method: POST
        path: /piers/{pierId}/boats
        path_parameters:
          pierId: pier_id
        body: by_method
      read:
        method: GET
        path: /piers/{pierId}/boats/{boatId}
        path_parameters:
          boatId: id
          pierId: pier_id
        body: by_method
      update:
        method: PUT
        path: /owners/{ownerId}/boats/{boatId}
        path_parameters:
          boatId: id
          ownerId: owner_id
        body: by_method
      delete:
        method: POST
        path: /wrecks/{wreckId}/scrap
        path_parameters:
          wreckId: id
        body: none
    import:
    - pier_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/piers/{pierId}/boats/{boatId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /piers/{pierId}/boats` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /piers/{pierId}/boats/{boatId}` scores 10: GET on the item (10)'
    - rule: name.mapping
      because: the mapping names it
    - rule: update.mapping
      because: the mapping names `PUT /owners/{ownerId}/boats/{boatId}`
    - rule: delete.mapping
      because: the mapping names `POST /wrecks/{wreckId}/scrap`
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`pier_id` fills `{pierId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{boatId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  marina_crane:
    at: /piers/{pierId}/cranes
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
      pier_id:
        wire: pierId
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
          because: it fills the path parameter `{pierId}`
    operations:
      create:
        method: POST
        path: /piers/{pierId}/cranes
        path_parameters:
          pierId: pier_id
        body: by_method
      read:
        method: GET
        path: /piers/{pierId}/cranes/{id}
        path_parameters:
          id: id
          pierId: pier_id
        body: by_method
      delete:
        method: DELETE
        path: /jetties/{jetty}/cranes/{id}
        path_parameters:
          id: id
          jetty: pier_id
        body: by_method
    import:
    - pier_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/piers/{pierId}/cranes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /piers/{pierId}/cranes` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /piers/{pierId}/cranes/{id}` scores 10: GET on the item (10)'
    - rule: name.noun
      because: '`crane` is the last noun of its path'
    - rule: delete.mapping
      because: the mapping names `DELETE /jetties/{jetty}/cranes/{id}`
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`pier_id` fills `{pierId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  marina_oar:
    at: /oars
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
      shed_id:
        wire: id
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
          because: it fills the create's path parameter `{id}`
    operations:
      create:
        method: POST
        path: /sheds/{id}/oars
        path_parameters:
          id: shed_id
        body: by_method
      read:
        method: GET
        path: /oars/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /oars/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/oars/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /oars/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /oars/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`oar` is the last noun of its path'
    - rule: create.mapping
      because: the mapping names `POST /sheds/{id}/oars`
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  marina_boat:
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
      pier_id:
        wire: pierId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: marina_boat
    read:
      method: GET
      path: /piers/{pierId}/boats/{boatId}
      path_parameters:
        boatId: id
        pierId: pier_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  marina_crane:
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
      pier_id:
        wire: pierId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: marina_crane
    read:
      method: GET
      path: /piers/{pierId}/cranes/{id}
      path_parameters:
        id: id
        pierId: pier_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  marina_oar:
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
    attributes: marina_oar
    read:
      method: GET
      path: /oars/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
skipped:
- subject: /owners/{ownerId}/boats/{boatId}
  reason: 'neither resource nor data source: no operation reads it'
