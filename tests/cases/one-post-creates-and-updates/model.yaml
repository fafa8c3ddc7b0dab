name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_role:
    at: /roles
    attributes:
      hours:
        wire: hours
        kind: integer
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
      name:
        wire: name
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
          because: it fills the path parameter `{name}`
      tools:
        wire: tools
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
    operations:
      create:
        method: POST
        path: /roles/{name}
        path_parameters:
          name: name
        body: by_method
      read:
        method: GET
        path: /roles/{name}
        path_parameters:
          name: name
        body: by_method
      update:
        method: POST
        path: /roles/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /roles/{name}
        path_parameters:
          name: name
        body: by_method
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/roles/{name}` is one item of a collection'
    - rule: create.post_item
      because: '`POST /roles/{name}` scores 7: POST on the item (7)'
    - rule: read.get_item
      because: '`GET /roles/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`POST /roles/{name}` scores 6: POST on the item with 2 of the create''s 2 fields (6)'
    - rule: delete.item
      because: '`DELETE /roles/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`role` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_role:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_role
    read:
      method: GET
      path: /roles/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
