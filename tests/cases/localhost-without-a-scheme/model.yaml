name: cellar
registry: acme/cellar
version: 0.1.0
title: Cellar
endpoint:
  default: http://localhost:18700/api/v1
  environment: CELLAR_ENDPOINT
resources:
  cellar_cask:
    at: /casks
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
        path: /casks
        body: by_method
      read:
        method: GET
        path: /casks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /casks/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/casks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /casks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /casks/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /casks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`cask` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  cellar_cask:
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
    attributes: cellar_cask
    read:
      method: GET
      path: /casks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
