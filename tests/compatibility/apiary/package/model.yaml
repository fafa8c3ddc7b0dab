# Written by `gen install`. Do not edit. CRC-32: 96278032
format_version: 2
mapping_version: 4
name: apiary
registry: example.com/test/apiary
version: 0.1.0
title: Apiary
endpoint:
  default: ''
  environment: APIARY_ENDPOINT
extensions:
  default_values:
    labels:
    - apiary_hive
resources:
  apiary_hive:
    at: /hives
    attributes:
      access:
        wire: access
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
      frames:
        wire: frames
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
      labels:
        wire: labels
        kind:
          map: string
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
      notes:
        wire: notes
        kind:
          map: string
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
        path: /hives
        body: by_method
      read:
        method: GET
        path: /hives/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /hives/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /hives/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 1
    state:
      upgrades:
      - version: 1
        derived:
        - to_integer: frames
    reasons:
    - rule: group.item
      because: '`/hives/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /hives` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /hives/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /hives/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /hives/{id}` scores 8: PUT on the item with 6 of the create''s 6 fields (8)'
    - rule: delete.item
      because: '`DELETE /hives/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`hive` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  apiary_smoker:
    at: /smokers
    attributes:
      bellows:
        wire: bellows
        kind:
          list:
            object:
              size:
                wire: size
                kind: integer
                presence: optional
                plan: as_configured
                replaces: true
                sent: on_create
                returned: never
                equality: exact
                reasons:
                - rule: presence.request_only
                  because: it is optional in requests and never returned
                - rule: replace.create_only
                  because: the create request accepts it, and the update request does not
        presence: optional
        plan: as_configured
        replaces: true
        sent: on_create
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      fuel:
        wire: fuel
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
          because: it fills the path parameter `{smoker_id}`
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
    operations:
      create:
        method: POST
        path: /smokers
        body:
          fixed: '{"bellows":"{bellows}","smoker":"{*}"}'
        wraps: /smoker
        unwraps: /smoker
      read:
        method: GET
        path: /smokers/{smoker_id}
        path_parameters:
          smoker_id: id
        body: by_method
        unwraps: /smoker
      update:
        method: PATCH
        path: /smokers/{smoker_id}
        path_parameters:
          smoker_id: id
        body: by_method
        wraps: smoker
        unwraps: /smoker
        always:
        - name
      delete:
        method: DELETE
        path: /smokers/{smoker_id}
        path_parameters:
          smoker_id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: create.paired
      because: only their schemas join `POST /smokers` and its other operations
      confidence: medium
      alternatives:
      - 'create: POST /smokers'
    reasons:
    - rule: group.item
      because: '`/smokers/{smoker_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /smokers` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /smokers/{smoker_id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /smokers/{smoker_id}` scores 9: PATCH on the item with 1 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /smokers/{smoker_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`smoker` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"body":{"bellows":"{bellows}","smoker":"{*}"},"call":"POST /smokers","unwrap":"smoker"},"delete":{"call":"DELETE /smokers/{id}"},"read":{"call":"GET /smokers/{id}","unwrap":"smoker"},"update":{"call":"PATCH /smokers/{id}","unwrap":"smoker","wrap":"smoker"}}'
    - rule: create.wrap
      because: the request is an envelope around `/smoker`
    - rule: create.unwrap
      because: the response is an envelope around `/smoker`
    - rule: read.unwrap
      because: the response is an envelope around `/smoker`
    - rule: update.wrap
      because: the request is an envelope around `smoker`
    - rule: update.unwrap
      because: the response is an envelope around `/smoker`
    - rule: identity.path_parameter
      because: '`id` fills `{smoker_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  apiary_hive:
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
    attributes: apiary_hive
    read:
      method: GET
      path: /hives/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  apiary_smoker:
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
    attributes: apiary_smoker
    read:
      method: GET
      path: /smokers/{smoker_id}
      path_parameters:
        smoker_id: id
      body: by_method
      unwraps: /smoker
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
docs: false
