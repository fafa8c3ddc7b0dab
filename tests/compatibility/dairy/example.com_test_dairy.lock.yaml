# Written by `gen install`. Commit it, and do not edit it.
# Version 0.0.1295872, by gen 0.1.2 (253384e8a0a4), CRC-32 6acd7b1b
format_version: 2
mapping_version: 4
name: dairy
registry: example.com/test/dairy
version: 0.1.0
title: Dairy
endpoint:
  default: ''
  environment: DAIRY_ENDPOINT
resources:
  dairy_vat:
    at: /vats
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
      keepers:
        wire: keepers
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
      recipe:
        wire: recipe
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `sensitive`
      role:
        wire: role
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
      valves:
        wire: valves
        kind:
          list:
            object:
              port:
                wire: port
                kind: integer
                presence: required
                plan: as_configured
                sent: always
                returned: always
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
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
        path: /vats
        body: by_method
      read:
        method: GET
        path: /vats/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /vats/{id}
        path_parameters:
          id: id
        headers:
          X-Client:
            constant: terraform
        body: by_method
      delete:
        method: DELETE
        path: /vats/{id}
        path_parameters:
          id: id
        query:
          force:
            constant: 'true'
        body: by_method
    import:
    - id
    on_destroy: delete
    versions:
      pin: pin_version
    waiting:
      timeouts:
        create: 1800
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/vats/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /vats` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /vats/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /vats/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /vats/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`vat` is the last noun of its path'
    - rule: update.mapping
      because: the mapping names `PUT /vats/{id}`
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`defaults.order` is `58477d72`, `defaults.timeouts` is `8fd6e0fb`, `delete` is `4b0ab12f`, `update` is `fc21e01d`'
data_sources:
  dairy_vat:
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
    attributes: dairy_vat
    read:
      method: GET
      path: /vats/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`attributes` is `954ad897`, `defaults.order` is `58477d72`'
docs: false
skipped:
- subject: PATCH /vats/{id}
  reason: the mapping uses another operation instead
  deliberate: true
