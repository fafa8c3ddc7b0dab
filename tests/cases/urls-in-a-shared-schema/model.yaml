name: sites
registry: acme/sites
version: 0.1.0
title: Sites
endpoint:
  default: ''
  environment: SITES_ENDPOINT
resources:
  sites_site:
    at: /sites
    attributes:
      admin_url:
        wire: admin_url
        kind: string
        presence: optional_computed
        plan: changes_on_update
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.derived
          because: it is optional in requests, and responses mark it read-only
        - rule: removal.filled_in
          because: the server derives it or adds the creator, so removing it lets the server choose again
        - rule: plan.derived
          because: responses mark it read-only, so an update may derive it again
        - rule: field.shared_schema
          because: requests share the schema of responses, so the server may fill it in
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      url:
        wire: url
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.derived
          because: it is optional in requests, and responses mark it read-only
        - rule: removal.filled_in
          because: the server derives it or adds the creator, so removing it lets the server choose again
        - rule: field.shared_schema
          because: requests share the schema of responses, so the server may fill it in
    operations:
      create:
        method: POST
        path: /sites
        body: by_method
      read:
        method: GET
        path: /sites/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /sites/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sites/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sites/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sites` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sites/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /sites/{id}` scores 9: PATCH on the item with 4 of the create''s 4 fields (9)'
    - rule: delete.item
      because: '`DELETE /sites/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`site` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  sites_site:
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
    attributes: sites_site
    read:
      method: GET
      path: /sites/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
