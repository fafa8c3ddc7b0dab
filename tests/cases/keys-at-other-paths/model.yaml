name: marina
registry: acme/marina
version: 0.1.0
title: Marina
endpoint:
  default: ''
  environment: MARINA_ENDPOINT
resources:
  marina_boat:
    at: /piers/{id}/boats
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
      pier_id:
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
          because: it fills the path parameter `{id}`
    operations:
      create:
        method: POST
        path: /piers/{id}/boats
        path_parameters:
          id: pier_id
        body: by_method
      read:
        method: GET
        path: /piers/{id}/boats/{boatId}
        path_parameters:
          boatId: id
          id: pier_id
        body: by_method
      update:
        method: PATCH
        path: /boats/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
        - pier_id
      delete:
        method: DELETE
        path: /wrecks/{key}
        path_parameters:
          key: id
        body: by_method
      then:
      - when: create
        call:
          method: POST
          path: /boats/{id}/launch
          path_parameters:
            id: id
          body: none
    import:
    - pier_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/piers/{id}/boats/{boatId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /piers/{id}/boats` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /piers/{id}/boats/{boatId}` scores 10: GET on the item (10)'
    - rule: name.noun
      because: '`boat` is the last noun of its path'
    - rule: update.mapping
      because: the mapping names `PATCH /boats/{id}`
    - rule: delete.mapping
      because: the mapping names `DELETE /wrecks/{key}`
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`pier_id` fills `{id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{boatId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`then` is `f8fcbc55`'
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
      maker_id:
        wire: makerId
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
        path: /sheds/{id}/oars/{oarId}
        path_parameters:
          id: shed_id
          oarId: id
        body: by_method
      then:
      - when: create
        call:
          method: POST
          path: /makers/{makerId}/notify
          path_parameters:
            makerId: maker_id
          body: none
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/oars/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /oars/{id}` scores 10: GET on the item (10)'
    - rule: name.mapping
      because: the mapping names it
    - rule: create.mapping
      because: the mapping names `POST /sheds/{id}/oars`
    - rule: delete.mapping
      because: the mapping names `DELETE /sheds/{id}/oars/{oarId}`
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`then` is `59a4fdbb`'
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
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: marina_boat
    read:
      method: GET
      path: /piers/{id}/boats/{boatId}
      path_parameters:
        boatId: id
        id: pier_id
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
- subject: /sheds/{id}/oars/{oarId}
  reason: 'neither resource nor data source: no operation reads it'
