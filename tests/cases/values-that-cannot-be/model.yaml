# warning[G106]: this schema excludes everything, so no value is valid
#   --> openapi.yaml:29:9
#    |
# 29 |         excluded: {not: {}}
#    |         ^^^^^^^^ this schema
#    |
#    = help: allow at least one value, or remove the schema from the document; until then `excluded` is left out
# warning[G106]: this schema is `false`, so no value is valid
#   --> openapi.yaml:39:46
#    |
# 39 |           properties: {side: {type: string}, never: false}
#    |                                              ^^^^^ this schema
#    |
#    = help: allow at least one value, or remove the schema from the document; until then `hinge.never` is left out
# warning[G106]: this schema is `false`, so no value is valid
#   --> openapi.yaml:28:9
#    |
# 28 |         never: false
#    |         ^^^^^ this schema
#    |
#    = help: allow at least one value, or remove the schema from the document; until then `never` is left out
# warning[G106]: this `enum` is empty, so no value is valid
#   --> openapi.yaml:30:9
#    |
# 30 |         unlisted: {type: string, enum: []}
#    |         ^^^^^^^^ this schema
#    |
#    = help: allow at least one value, or remove the schema from the document; until then `unlisted` is left out
# note[G111]: the provider does not validate these schema keywords: `contains`, `if`, `not`
#   --> openapi.yaml:40:11
#    |
# 40 |           if: {properties: {side: {const: left}}}
#    |           ^^ first used here
#    |
#    = help: the API checks them during apply; to check earlier, add `validate` or `relations` to the mapping
name: vault
registry: acme/vault
version: 0.1.0
title: Vault
endpoint:
  default: https://vault.example
  environment: VAULT_ENDPOINT
resources:
  vault_box:
    at: /boxes
    attributes:
      hinge:
        wire: hinge
        kind:
          object:
            side:
              wire: side
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              reset: empty
              equality: exact
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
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
      locked:
        wire: locked
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        validators:
        - one_of:
          - 'true'
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.flag
          because: removing it restores the server's default, or else false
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
      open:
        wire: open
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.flag
          because: removing it restores the server's default, or else false
      shelves:
        wire: shelves
        kind:
          list: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      size:
        wire: size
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
    operations:
      create:
        method: POST
        path: /boxes
        body: by_method
      read:
        method: GET
        path: /boxes/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /boxes/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /boxes/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /boxes
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/boxes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /boxes` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /boxes/{id}` scores 10: GET on the item (10); runner-up `GET /boxes` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /boxes/{id}` scores 9: PATCH on the item with 10 of the create''s 10 fields (9)'
    - rule: delete.item
      because: '`DELETE /boxes/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /boxes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`box` is the last noun of its path'
    - rule: attribute.dropped
      because: '`excluded` is left out: its schema allows no value'
    - rule: attribute.dropped
      because: '`hinge.never` is left out: its schema allows no value'
    - rule: attribute.dropped
      because: '`never` is left out: its schema allows no value'
    - rule: attribute.dropped
      because: '`unlisted` is left out: its schema allows no value'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /boxes` contain the ids of their objects
data_sources:
  vault_box:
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
    attributes: vault_box
    read:
      method: GET
      path: /boxes/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /boxes
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /boxes` returns the `name` of all objects'
  vault_boxes:
    lookup:
      many: boxes
    arguments: {}
    attributes:
      hinge:
        wire: hinge
        kind:
          object:
            side:
              wire: side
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
      locked:
        wire: locked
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
      open:
        wire: open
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
      shelves:
        wire: shelves
        kind:
          list: integer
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
      size:
        wire: size
        kind: integer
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
      path: /boxes
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
skipped:
- subject: vault_box
  reason: '`excluded` is left out: its schema allows no value'
- subject: vault_box
  reason: '`hinge.never` is left out: its schema allows no value'
- subject: vault_box
  reason: '`never` is left out: its schema allows no value'
- subject: vault_box
  reason: '`unlisted` is left out: its schema allows no value'
