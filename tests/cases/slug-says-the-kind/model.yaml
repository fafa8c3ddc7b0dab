name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_thing:
    at: /things/{kind}/{id}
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
      kind:
        wire: kind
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
          because: it fills the path parameter `{kind}`
      title:
        wire: title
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
        path: /things/{kind}
        path_parameters:
          kind: kind
        body: by_method
      read:
        method: GET
        path: /things/{kind}/{id}
        path_parameters:
          id: id
          kind: kind
        body: by_method
      update:
        method: PATCH
        path: /things/{kind}/{id}
        path_parameters:
          id: id
          kind: kind
        body: by_method
        always:
        - title
      delete:
        method: DELETE
        path: /things/{kind}/{id}
        path_parameters:
          id: id
          kind: kind
        body: by_method
    import:
    - kind
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/things/{kind}/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /things/{kind}` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /things/{kind}/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /things/{kind}/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /things/{kind}/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`thing` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`kind` fills `{kind}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_thing:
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
      kind:
        wire: kind
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_thing
    read:
      method: GET
      path: /things/{kind}/{id}
      path_parameters:
        id: id
        kind: kind
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
