name: vault
registry: acme/vault
version: 0.1.0
title: Vault
endpoint:
  default: ''
  environment: VAULT_ENDPOINT
resources:
  vault_door:
    at: /doors
    attributes:
      bolt:
        wire: lock
        kind:
          object:
            code_version:
              wire: code_version
              kind: integer
              presence: optional_computed
              plan: keeps_prior_value
              sent: never
              returned: never
              equality: exact
              description: The version of `combination`, which Terraform does not store. It increases automatically when that value changes. If you set it, change it to send a new value.
              reasons:
              - rule: mapping.version
                because: the mapping sets it
            colour:
              wire: colour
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
            combination:
              wire: code
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: never
              sensitive: true
              write_only: true
              equality: exact
              reasons:
              - rule: presence.request_only
                because: it is optional in requests and never returned
              - rule: sensitive.write_only
                because: the document marks it as write-only
              - rule: mapping.attribute
                because: the mapping sets `rename`, `version`, `write_only`
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `rename`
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
          because: it fills the path parameter `{doorId}`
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
      pin:
        wire: pin
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        write_only: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.write_only
          because: the document marks it as write-only
        - rule: mapping.attribute
          because: the mapping sets `version`, `write_only`
      pin_version:
        wire: pin_version
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: never
        returned: never
        equality: exact
        description: The version of `pin`, which Terraform does not store. It increases automatically when that value changes. If you set it, change it to send a new value.
        reasons:
        - rule: mapping.version
          because: the mapping sets it
      seed:
        wire: seed
        kind: string
        presence: optional
        plan: as_configured
        sent: on_create
        returned: never
        sensitive: true
        write_only: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.write_only
          because: the document marks it as write-only
        - rule: mapping.attribute
          because: the mapping sets `version`, `write_only`
      seed_version:
        wire: seed_version
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: The version of `seed`, which Terraform does not store. It increases automatically when that value changes. If you set it, change it to send a new value.
        reasons:
        - rule: mapping.version
          because: the mapping sets it
    operations:
      create:
        method: POST
        path: /doors
        body: by_method
      read:
        method: GET
        path: /doors/{doorId}
        path_parameters:
          doorId: id
        body: by_method
      update:
        method: PATCH
        path: /doors/{doorId}
        path_parameters:
          doorId: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /doors/{doorId}
        path_parameters:
          doorId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    versions:
      bolt.combination: bolt.code_version
      pin: pin_version
      seed: seed_version
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/doors/{doorId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /doors` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /doors/{doorId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /doors/{doorId}` scores 9: PATCH on the item with 4 of the create''s 5 fields (9)'
    - rule: delete.item
      because: '`DELETE /doors/{doorId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`door` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{doorId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  vault_door:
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
    attributes: vault_door
    read:
      method: GET
      path: /doors/{doorId}
      path_parameters:
        doorId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`attributes` is `00bd70f7`'
