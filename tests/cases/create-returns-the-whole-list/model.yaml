name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_tag:
    at: /stores/{uuid}/tags
    attributes:
      store_uuid:
        wire: uuid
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
          because: it fills the path parameter `{uuid}`
      tag_name:
        wire: name
        sent_at: /tag_name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: presence.list_key
          because: it identifies the new object in the list that the create returns
      uuid:
        wire: uuid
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
          because: it fills the path parameter `{tag_uuid}`
    operations:
      create:
        method: POST
        path: /stores/{uuid}/tags
        path_parameters:
          uuid: store_uuid
        body: by_method
        unwraps: /0
      read:
        method: GET
        path: /stores/{uuid}/tags
        path_parameters:
          uuid: store_uuid
        body: by_method
        among:
          uuid: uuid
      delete:
        method: DELETE
        path: /stores/{uuid}/tags/{tag_uuid}
        path_parameters:
          tag_uuid: uuid
          uuid: store_uuid
        body: by_method
      list:
        method: GET
        path: /stores/{uuid}/tags
        path_parameters:
          uuid: store_uuid
        body: by_method
    import:
    - store_uuid
    - uuid
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /stores/{uuid}/tags` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /stores/{uuid}/tags"}'
    reasons:
    - rule: group.item
      because: '`/stores/{uuid}/tags/{tag_uuid}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /stores/{uuid}/tags` scores 10: POST on the collection (10)'
    - rule: delete.item
      because: '`DELETE /stores/{uuid}/tags/{tag_uuid}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /stores/{uuid}/tags` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`tag` is the last noun of its path'
    - rule: read.list
      because: no operation reads a single object, and `GET /stores/{uuid}/tags` lists all of them
    - rule: update.none
      because: no operation is used to update it
    - rule: create.unwrap
      because: the response is an envelope around `/0`
    - rule: parent.path_parameter
      because: '`store_uuid` fills `{uuid}`'
    - rule: identity.path_parameter
      because: '`uuid` fills `{tag_uuid}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /stores/{uuid}/tags` contain the ids of their objects
data_sources:
  acme_tag:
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
      uuid:
        wire: uuid
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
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
      uuid:
        wire: uuid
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
      path: /stores/{uuid}/tags
      path_parameters:
        uuid: uuid
      body: by_method
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /stores/{uuid}/tags` returns the `name` of all objects'
  acme_tags:
    lookup:
      many: tags
    arguments:
      uuid:
        wire: uuid
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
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
      uuid:
        wire: uuid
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
      path: /stores/{uuid}/tags
      path_parameters:
        uuid: uuid
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
