name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_rule:
    attributes:
      bed_id:
        wire: id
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
          because: it fills the path parameter `{id}`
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
        replaces: true
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: element.key
          because: the mapping makes it the key of the elements
      litres:
        wire: litres
        kind: number
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
    operations:
      create:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: bed_id
        body: by_method
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: bed_id
        body: by_method
        unwraps: /bed/watering/rules
        among:
          label: label
      update:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: bed_id
        body: by_method
      delete:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: bed_id
        body: by_method
    import:
    - bed_id
    - label
    on_destroy: delete
    on_conflict: adopt
    element:
      parent: /bed
      at: /watering/rules
    schema_version: 0
    reasons:
    - rule: element.mapping
      because: the mapping makes it an element of the object that `GET /beds/{id}` reads and `PUT /beds/{id}` writes
    - rule: read.unwrap
      because: the response is an envelope around `/bed/watering/rules`
    - rule: parent.path_parameter
      because: '`bed_id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`element` is `379beda3`'
data_sources:
  garden_rule:
    lookup: one
    arguments:
      bed_id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      label:
        wire: label
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        reset: empty
        equality: exact
    attributes: garden_rule
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: bed_id
      body: by_method
      unwraps: /bed/watering/rules
      among:
        label: label
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`element` is `379beda3`'
