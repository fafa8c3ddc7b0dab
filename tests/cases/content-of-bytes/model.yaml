name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_map:
    at: /maps
    attributes:
      content:
        wire: content
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: never
        equality:
          form: base64
        description: The drawing. In base 64, as `filebase64("path")` gives it.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: format.byte
          because: the format is also used for plain text, so values are only compared as bytes
      map_id:
        wire: mapId
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: identity.path_parameter
          because: it fills the path parameter `{mapId}`
      size:
        wire: size
        kind: integer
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
    operations:
      create:
        method: PUT
        path: /maps/{mapId}
        path_parameters:
          mapId: map_id
        body: by_method
        media_type: application/octet-stream
        content:
          bytes: content
      read:
        method: GET
        path: /maps/{mapId}
        path_parameters:
          mapId: map_id
        body: by_method
      update:
        method: PUT
        path: /maps/{mapId}
        path_parameters:
          mapId: map_id
        body: by_method
        media_type: application/octet-stream
        content:
          bytes: content
      delete:
        method: DELETE
        path: /maps/{mapId}
        path_parameters:
          mapId: map_id
        body: by_method
    import:
    - map_id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/maps/{mapId}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /maps/{mapId}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /maps/{mapId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /maps/{mapId}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /maps/{mapId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`map` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`map_id` fills `{mapId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_policy:
    at: /policies
    attributes:
      content:
        wire: content
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      policy_id:
        wire: policyId
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: identity.path_parameter
          because: it fills the path parameter `{policyId}`
    operations:
      create:
        method: PUT
        path: /policies/{policyId}
        path_parameters:
          policyId: policy_id
        headers:
          Accept:
            constant: application/yaml
        body: by_method
        media_type: application/yaml
        content:
          text: content
      read:
        method: GET
        path: /policies/{policyId}
        path_parameters:
          policyId: policy_id
        headers:
          Accept:
            constant: application/yaml
        body: by_method
        answers:
          text: content
      update:
        method: PUT
        path: /policies/{policyId}
        path_parameters:
          policyId: policy_id
        headers:
          Accept:
            constant: application/yaml
        body: by_method
        media_type: application/yaml
        content:
          text: content
      delete:
        method: DELETE
        path: /policies/{policyId}
        path_parameters:
          policyId: policy_id
        body: by_method
    import:
    - policy_id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/policies/{policyId}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /policies/{policyId}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /policies/{policyId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /policies/{policyId}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /policies/{policyId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`policy` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`policy_id` fills `{policyId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_map:
    lookup: one
    arguments:
      map_id:
        wire: mapId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_map
    read:
      method: GET
      path: /maps/{mapId}
      path_parameters:
        mapId: map_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_policy:
    lookup: one
    arguments:
      policy_id:
        wire: policyId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_policy
    read:
      method: GET
      path: /policies/{policyId}
      path_parameters:
        policyId: policy_id
      headers:
        Accept:
          constant: application/yaml
      body: by_method
      answers:
        text: content
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
