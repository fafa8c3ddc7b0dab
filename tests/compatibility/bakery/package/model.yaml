# Written by `gen install`. Do not edit. CRC-32: 1b1d2c67
format_version: 2
mapping_version: 5
name: bakery
registry: example.com/test/bakery
version: 0.1.0
title: Bakery
endpoint:
  default: https://bakery.invalid
  environment: BAKERY_ENDPOINT
parameters:
  team_id:
    environment: BAKERY_TEAM_ID
resources:
  bakery_loaf:
    at: /loaves
    attributes:
      announce:
        wire: announce
        kind: boolean
        presence: optional
        plan: as_configured
        sent: on_create
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: mapping.attribute
          because: the mapping sets `replace`
        - rule: mapping.create_option
          because: only the create takes it, and the mapping lets a later change do nothing
      dough:
        wire: dough
        kind:
          object:
            weight:
              wire: weight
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
              - rule: mapping.attribute
                because: the mapping sets `from`, `to`
              - rule: mapping.expression
                because: 'from: . / 1000'
              - rule: mapping.expression
                because: 'to: . * 1000'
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
      fresh:
        wire: fresh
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
      grains:
        wire: grains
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
        - rule: mapping.schema
          because: the mapping's `type` replaces the document's schema
        - rule: mapping.attribute
          because: the mapping sets `from`, `to`, `type`
        - rule: mapping.expression
          because: 'from: split(",")'
        - rule: mapping.expression
          because: 'to: join(",")'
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
      team_id:
        wire: teamId
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_scope
          because: 'it is an optional scope of many operations; `provider: {parameters: {team_id: {in: []}}}` turns this off'
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `team_id`
    operations:
      create:
        method: POST
        path: /loaves
        query:
          teamId:
            attribute: team_id
        body: by_method
      read:
        method: GET
        path: /loaves/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
      update:
        method: PATCH
        path: /loaves/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /loaves/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
    from_provider:
      team_id: team_id
    import:
    - id
    on_destroy: delete
    schema_version: 0
    state:
      import_formats:
      - '{id}'
      - '{team_id}/{id}'
    reasons:
    - rule: group.item
      because: '`/loaves/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /loaves` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /loaves/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /loaves/{id}` scores 9: PATCH on the item with 5 of the create''s 6 fields (9)'
    - rule: delete.item
      because: '`DELETE /loaves/{id}` scores 10: DELETE on the item (10)'
    - rule: name.mapping
      because: the mapping names it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: mapping.expression
      because: 'update.to: .reason = "terraform"'
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`, `update` is `490816e4`'
  bakery_oven:
    at: /ovens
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
      team_id:
        wire: teamId
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_scope
          because: 'it is an optional scope of many operations; `provider: {parameters: {team_id: {in: []}}}` turns this off'
        - rule: provider.optional_parameter
          because: requests need not have it
        - rule: provider.parameter
          because: it defaults to the provider's `team_id`
      trays:
        wire: trays
        kind:
          list:
            object:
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
              label:
                wire: label
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
                - rule: identity.element
                  because: it identifies an element, so another value is another element
              level:
                wire: level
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
        presence: optional_computed
        plan: keeps_prior_value
        sent: on_create
        returned: always
        equality:
          keyed_by: label
        reasons:
        - rule: mapping.members
          because: the mapping names the requests that add and remove an element
    operations:
      create:
        method: POST
        path: /ovens
        query:
          teamId:
            attribute: team_id
        body: by_method
      read:
        method: GET
        path: /ovens/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
      delete:
        method: DELETE
        path: /ovens/{id}
        path_parameters:
          id: id
        query:
          teamId:
            attribute: team_id
        body: by_method
      then:
      - when: either
        call:
          method: POST
          path: /ovens/{id}/trays
          path_parameters:
            id: id
          body:
            fixed: '"{trays.to-add}"'
      - when: either
        call:
          method: PATCH
          path: /ovens/{id}/trays/{tray_id}
          path_parameters:
            id: id
            tray_id: trays.to-patch.id
          body:
            fixed: '{"...":"{trays.to-patch}","label":"{trays.to-patch.label}"}'
      - when: either
        call:
          method: DELETE
          path: /ovens/{id}/trays/{tray_id}
          path_parameters:
            id: id
            tray_id: trays.to-remove.id
          body: none
    from_provider:
      team_id: team_id
    import:
    - id
    on_destroy: delete
    schema_version: 0
    state:
      import_formats:
      - '{id}'
      - '{team_id}/{id}'
    reasons:
    - rule: group.item
      because: '`/ovens/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ovens` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ovens/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /ovens/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`oven` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`members` is `a5f5585a`, `provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
data_sources:
  bakery_loaf:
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
      team_id:
        wire: teamId
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
    attributes: bakery_loaf
    read:
      method: GET
      path: /loaves/{id}
      path_parameters:
        id: id
      query:
        teamId:
          attribute: team_id
      body: by_method
    from_provider:
      team_id: team_id
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
  bakery_oven:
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
      team_id:
        wire: teamId
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: Defaults to the provider's `team_id`.
        reasons:
        - rule: provider.optional_parameter
          because: requests need not have it
    attributes: bakery_oven
    read:
      method: GET
      path: /ovens/{id}
      path_parameters:
        id: id
      query:
        teamId:
          attribute: team_id
      body: by_method
    from_provider:
      team_id: team_id
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`provider.parameters` is `296cd8ae`, `shared parameters` is `296cd8ae`'
docs: false
skipped:
- subject: /ovens/{id}/trays/{tray_id}
  reason: 'neither resource nor data source: no operation reads it'
