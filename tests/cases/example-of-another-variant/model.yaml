name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_beacon:
    at: /beacons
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
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: south
        reasons:
        - rule: presence.required
          because: the create request requires it
      settings:
        wire: settings
        kind:
          object:
            discovery_url:
              wire: discovery_url
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              reset: empty
              equality: exact
              example:
                string: https://north.example.com/about
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
              - rule: page.variants
                because: of the variants, it is only in `discovered`
              - rule: request.needs
                because: the first variant of the create request requires it
            issuer:
              wire: issuer
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              reset: empty
              equality: exact
              example:
                string: south
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
              - rule: page.variants
                because: of the variants, it is only in `manual`
            keys_url:
              wire: keys_url
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              reset: empty
              equality: exact
              example:
                string: https://south.example.com/keys
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
              - rule: page.variants
                because: of the variants, it is only in `manual`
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
        path: /beacons
        body: by_method
      read:
        method: GET
        path: /beacons/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /beacons/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /beacons/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beacons/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beacons` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beacons/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beacons/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beacons/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /beacons/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`beacon` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.example
      because: '{"name":"south","settings":{}}'
data_sources:
  acme_beacon:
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
    attributes: acme_beacon
    read:
      method: GET
      path: /beacons/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
