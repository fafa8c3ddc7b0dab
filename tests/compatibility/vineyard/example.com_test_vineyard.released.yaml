# Written by `gen package`. Commit it, and do not edit it.
# Version 1.2.0, CRC-32 59ec2463
format_version: 5
gen_version: 0.2.0
mapping_version: 7
name: vineyard
registry: example.com/test/vineyard
version: 0.1.0
title: Vineyard
endpoint:
  default: https://vineyard.invalid
  environment: VINEYARD_ENDPOINT
authentication:
- scheme: bearer
  attribute: token
  environment: VINEYARD_TOKEN
connection:
  authority:
    attribute: ca_certificate
    environment: VINEYARD_CA_CERTIFICATE
  extra_headers:
    attribute: headers
    environment: VINEYARD_HEADERS
extensions:
  fallback_credentials: true
  safeguards:
    '*':
    - empty_lists
    - duplicates
    - renewed_secrets
    - unmanaged_values
    - existing_objects
    - absence
    - known_outcomes
resources:
  vineyard_press:
    at: /presses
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
        reasons:
        - rule: presence.required
          because: the create request requires it
      password:
        wire: password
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
        - rule: sensitive.format
          because: the document marks it as a password
      sensors:
        wire: sensors
        kind:
          list:
            object:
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
              secret:
                wire: secret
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
                - rule: sensitive.format
                  because: the document marks it as a password
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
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
              token:
                wire: token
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
                - rule: sensitive.format
                  because: the document marks it as a password
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality:
          keyed_by: port
        as_map: true
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `order`, `type`
    operations:
      create:
        method: POST
        path: /presses
        body: by_method
      read:
        method: GET
        path: /presses/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /presses/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /presses/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /presses
        body: by_method
    import:
    - id
    on_destroy: delete
    twins:
    - password
    - sensors.secret
    - valves.token
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/presses/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /presses` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /presses/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /presses/{id}` scores 10: GET on the item (10); runner-up `GET /presses` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PUT /presses/{id}` scores 8: PUT on the item with 5 of the create''s 5 fields (8)'
    - rule: delete.item
      because: '`DELETE /presses/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /presses` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`press` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /presses` contain the ids of their objects
data_sources:
  vineyard_press:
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
    attributes: vineyard_press
    read:
      method: GET
      path: /presses/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /presses
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /presses` returns the `name` of all objects'
  vineyard_presses:
    lookup:
      many: presses
    arguments: {}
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
      sensors:
        wire: sensors
        kind:
          list:
            object:
              label:
                wire: label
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
      valves:
        wire: valves
        kind:
          list:
            object:
              port:
                wire: port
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
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality:
          keyed_by: port
        as_map: true
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: mapping.attribute
          because: the mapping sets `order`, `type`
    read:
      method: GET
      path: /presses
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
docs: false
