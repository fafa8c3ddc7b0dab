name: desk
registry: acme/desk
version: 0.1.0
title: Desk
endpoint:
  default: ''
  environment: DESK_ENDPOINT
resources:
  desk_lamp:
    at: /lamps
    attributes:
      boot_size:
        wire: boot_size
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
      cookie:
        wire: cookie
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
      dsn:
        wire: dsn
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: returned.masked
          because: responses mask it, so the configured value is kept
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      groups:
        wire: groups
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        reset: server
        equality: unordered
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: collection.unordered
          because: servers often reorder collections of this name
      hook:
        wire: hook
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: 'null'
        equality: exact
        description: Secret used for signing.
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      hook_id:
        wire: hook_id
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        description: The secret to use.
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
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
      max_tokens:
        wire: max_tokens
        kind: integer
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      note:
        wire: note
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: 'null'
        equality: exact
        description: Is sensitive to light. Keep it secret.
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: sensitive.described
          because: 'its name, description or example is that of a secret; `sensitive: false` shows it'
      pass_code:
        wire: pass_code
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: returned.masked
          because: responses mask it, so the configured value is kept
        - rule: sensitive.format
          because: the document marks it as a password
      pin:
        wire: pin
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: sensitive.likely
          because: its name or description suggests a secret
        - rule: mapping.attribute
          because: the mapping sets `sensitive`
      primary_key:
        wire: primary_key
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: sensitive.suspected
          because: 'it is called a key, and does not seem to be an identifier; `sensitive: false` shows it'
      relay_primary_key:
        wire: relay_primary_key
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: sensitive.suspected
          because: 'it is called a key, and does not seem to be an identifier; `sensitive: false` shows it'
      routing_key:
        wire: routing_key
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: sensitive.suspected
          because: 'its name is that of a secret; `sensitive: false` shows it'
      sas_url:
        wire: sas_url
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: sensitive.suspected
          because: 'such a URL often holds credentials; `sensitive: false` shows it'
      script:
        wire: script
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: sensitive.write_only
          because: the document marks it as write-only
      secondary_key:
        wire: secondary_key
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: sensitive.suspected
          because: 'it is called a key, and does not seem to be an identifier; `sensitive: false` shows it'
      token_kind:
        wire: token_kind
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        validators:
        - one_of:
          - a
          - b
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
      tokens:
        wire: tokens
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        sensitive: true
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
    operations:
      create:
        method: POST
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /lamps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /lamps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 18 of the create''s 18 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  desk_lamp:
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
    attributes: desk_lamp
    read:
      method: GET
      path: /lamps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
