name: orchard
registry: acme/orchard
version: 0.1.0
title: Orchard
endpoint:
  default: ''
  environment: ORCHARD_ENDPOINT
resources:
  orchard_sensor_settings:
    at: /trees/{treeId}/sensors/{sensorId}/settings
    attributes:
      interval:
        wire: interval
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
      sensor_id:
        wire: sensorId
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
        - rule: parent.path_parameter
          because: it fills the path parameter `{sensorId}`
      tree_id:
        wire: treeId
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
        - rule: parent.path_parameter
          because: it fills the path parameter `{treeId}`
    operations:
      create:
        method: PATCH
        path: /trees/{treeId}/sensors/{sensorId}/settings
        path_parameters:
          sensorId: sensor_id
          treeId: tree_id
        body: by_method
      read:
        method: GET
        path: /trees/{treeId}/sensors/{sensorId}/settings
        path_parameters:
          sensorId: sensor_id
          treeId: tree_id
        body: by_method
      update:
        method: PATCH
        path: /trees/{treeId}/sensors/{sensorId}/settings
        path_parameters:
          sensorId: sensor_id
          treeId: tree_id
        body: by_method
    import:
    - tree_id
    - sensor_id
    on_destroy: forget
    schema_version: 0
    doubts:
    - rule: delete.none
      because: no operation deletes it
      confidence: medium
      alternatives:
      - 'on_destroy: forget'
    reasons:
    - rule: singleton
      because: one object is read and written at a fixed path
    - rule: create.singleton
      because: '`PATCH /trees/{treeId}/sensors/{sensorId}/settings` scores 5: PATCH on the singleton (5)'
    - rule: read.singleton
      because: '`GET /trees/{treeId}/sensors/{sensorId}/settings` scores 10: GET on the singleton (10)'
    - rule: update.singleton
      because: '`PATCH /trees/{treeId}/sensors/{sensorId}/settings` scores 5: PATCH on the singleton (5)'
    - rule: name.singleton
      because: '`sensor_settings` is named after its parent'
    - rule: destroy.forget
      because: no operation deletes it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`tree_id` fills `{treeId}`'
    - rule: parent.path_parameter
      because: '`sensor_id` fills `{sensorId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  orchard_tree:
    at: /trees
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
          because: it fills the path parameter `{treeId}`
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
    operations:
      create:
        method: POST
        path: /trees
        body: by_method
      read:
        method: GET
        path: /trees/{treeId}
        path_parameters:
          treeId: id
        body: by_method
      delete:
        method: DELETE
        path: /trees/{treeId}
        path_parameters:
          treeId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/trees/{treeId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /trees` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /trees/{treeId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /trees/{treeId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tree` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{treeId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  orchard_sensor:
    lookup: one
    arguments:
      sensor_id:
        wire: sensorId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      tree_id:
        wire: treeId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
      sensor_id:
        wire: sensorId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      tree_id:
        wire: treeId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    read:
      method: GET
      path: /trees/{treeId}/sensors/{sensorId}
      path_parameters:
        sensorId: sensor_id
        treeId: tree_id
      body: by_method
    reasons:
    - rule: group.item
      because: '`/trees/{treeId}/sensors/{sensorId}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /trees/{treeId}/sensors/{sensorId}` scores 10: GET on the item (10); runner-up `GET /trees/{treeId}/sensors` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /trees/{treeId}/sensors` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`sensor` is the last noun of its path'
  orchard_sensor_settings:
    lookup: one
    arguments:
      sensor_id:
        wire: sensorId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      tree_id:
        wire: treeId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: orchard_sensor_settings
    read:
      method: GET
      path: /trees/{treeId}/sensors/{sensorId}/settings
      path_parameters:
        sensorId: sensor_id
        treeId: tree_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  orchard_sensors:
    lookup:
      many: sensors
    arguments:
      tree_id:
        wire: treeId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
    read:
      method: GET
      path: /trees/{treeId}/sensors
      path_parameters:
        treeId: tree_id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  orchard_tree:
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
    attributes: orchard_tree
    read:
      method: GET
      path: /trees/{treeId}
      path_parameters:
        treeId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
references:
  orchard_sensor:
    tree_id:
      resource: orchard_tree
      attribute: id
      evidence: path
  orchard_sensor_settings:
    tree_id:
      resource: orchard_tree
      attribute: id
      evidence: path
  orchard_sensors:
    tree_id:
      resource: orchard_tree
      attribute: id
      evidence: path
skipped:
- subject: /trees/{treeId}/sensors/{sensorId}
  reason: 'only a data source: no operation creates it'
  deliberate: true
