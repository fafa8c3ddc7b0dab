name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_widget:
    at: /widgets
    attributes:
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: on_update
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: sent.on_update
          because: only the update request accepts it, so an update follows the create
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: on_update
        returned: always
        equality: exact
        description: The new name.
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: sent.on_update
          because: only the update request accepts it, so an update follows the create
        - rule: identity.path_parameter
          because: it fills the path parameter `{name}`
        - rule: replace.in_place
          because: the update accepts a new value, so a rename keeps the object
    operations:
      create:
        method: POST
        path: /widgets/{name}
        path_parameters:
          name: name
        body: by_method
      read:
        method: GET
        path: /widgets/{name}
        path_parameters:
          name: name
        body: by_method
      update:
        method: PATCH
        path: /widgets/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /widgets/{name}
        path_parameters:
          name: name
        body: by_method
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/widgets/{name}` is one item of a collection'
    - rule: create.bodiless
      because: '`POST /widgets/{name}` scores 8: a request without a body on the item, described as a create (6), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /widgets/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /widgets/{name}` scores 9: PATCH on the item with 0 of the create''s 0 fields (9)'
    - rule: delete.item
      because: '`DELETE /widgets/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_widget:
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
        description: The new name.
    attributes: acme_widget
    read:
      method: GET
      path: /widgets/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
