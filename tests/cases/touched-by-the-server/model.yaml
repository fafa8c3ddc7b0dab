name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_site:
    at: /sites
    attributes:
      changed:
        wire: changed
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        description: Who sees the change.
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      created_at:
        wire: created_at
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        handling:
          sent_back: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: sent.echoed
          because: the server records the creation
        - rule: sent.back
          because: an update that replaces its object sends it as the server has it
      deploy:
        wire: deploy
        kind:
          object:
            branch:
              wire: branch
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
            last_modified:
              wire: last_modified
              kind: string
              presence: optional_computed
              plan: changes_on_update
              sent: always
              returned: always
              equality:
                form: timestamp
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
              - rule: plan.touched_name
                because: servers set properties of this name on every update, although requests list it
              - rule: format.date-time
                because: many servers also accept times without a zone or with a space, so values are only compared as instants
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
      etag:
        wire: etag
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: 'the server changes it with each write; `etag: {default: server}` makes it an argument'
        - rule: sent.echoed
          because: a full update may erase what it omits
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
      modified:
        wire: modified
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: the server records each change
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
      updated_at:
        wire: updatedAt
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.server_owned
          because: the server records each change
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
        always:
        - name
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
      because: '`PATCH /sites/{id}` scores 9: PATCH on the item with 8 of the create''s 8 fields (9)'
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
  garden_site:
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
    attributes: garden_site
    read:
      method: GET
      path: /sites/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
