name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_helper:
    at: /beds/{bed}/helpers
    attributes:
      bed:
        wire: bed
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
          because: it fills the path parameter `{bed}`
      deletion_protection:
        wire: deletion_protection
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: never
        returned: never
        equality: exact
        default:
          boolean: true
        description: Prevents Terraform from destroying or replacing the resource. It is not sent to the API.
        reasons:
        - rule: mapping.protect
          because: the mapping sets `protect`
      helper:
        wire: helper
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
          because: it fills the path parameter `{helper}`
      role:
        wire: role
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`PUT /beds/{bed}/helpers/{helper}` requires it'
    operations:
      create:
        method: PUT
        path: /beds/{bed}/helpers/{helper}
        path_parameters:
          bed: bed
          helper: helper
        query:
          role:
            attribute: role
        body: by_method
      read:
        method: GET
        path: /beds/{bed}/helpers/{helper}
        path_parameters:
          bed: bed
          helper: helper
        body: by_method
        gone:
        - status: 400
      delete:
        method: DELETE
        path: /beds/{bed}/helpers/{helper}
        path_parameters:
          bed: bed
          helper: helper
        body: by_method
        gone:
        - status: 400
    import:
    - bed
    - helper
    on_destroy: delete
    protected_by: deletion_protection
    waiting:
      waits:
      - after:
        - create
        sign:
          path: /jobs/{job}
        field: state
        done:
        - done
        every: 1
      - after:
        - delete
        sign: gone
        every: 1
      timeouts:
        create: 60
        read: 1200
        delete: 1200
    on_conflict: error
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{bed}/helpers/{helper}` is one item of a collection'
    - rule: create.association
      because: '`PUT /beds/{bed}/helpers/{helper}` scores 4: a request without a body that a DELETE reverses (4)'
    - rule: read.get_item
      because: '`GET /beds/{bed}/helpers/{helper}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /beds/{bed}/helpers/{helper}` scores 10: DELETE on the item (10)'
    - rule: name.mapping
      because: the mapping names it
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`bed` fills `{bed}`'
    - rule: identity.path_parameter
      because: '`helper` fills `{helper}`'
    - rule: wait.mapping
      because: the mapping sets `wait`
    - rule: lock.entry
      because: '`timeouts` is `b587ff05`, `wait` is `469cbd2e`'
  garden_label:
    attributes:
      bed:
        wire: bed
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
          because: it fills the path parameter `{bed}`
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: always
        equality: exact
        description: The key of the entry.
        reasons:
        - rule: element.key
          because: the mapping makes it the key of the elements
      value:
        wire: value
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
        method: PATCH
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
        media_type: application/merge-patch+json
      read:
        method: GET
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
        unwraps: /labels
        among:
          name: name
        entries: value
      update:
        method: PATCH
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
        media_type: application/merge-patch+json
      delete:
        method: PATCH
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
        media_type: application/merge-patch+json
    import:
    - bed
    - name
    on_destroy: delete
    element:
      at: /labels
    schema_version: 0
    reasons:
    - rule: element.mapping
      because: the mapping makes it an element of the object that `GET /beds/{bed}` reads and `PATCH /beds/{bed}` writes
    - rule: read.unwrap
      because: the response is an envelope around `/labels`
    - rule: parent.path_parameter
      because: '`bed` fills `{bed}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`element` is `09e00a2e`'
  garden_tap:
    attributes:
      bed:
        wire: bed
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
          because: it fills the path parameter `{bed}`
      deletion_protection:
        wire: deletion_protection
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: never
        returned: never
        equality: exact
        default:
          boolean: true
        description: Prevents Terraform from destroying or replacing the resource. It is not sent to the API.
        reasons:
        - rule: mapping.protect
          because: the mapping sets `protect`
      litres:
        wire: litres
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
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: always
        equality: exact
        description: The key of the entry.
        reasons:
        - rule: element.key
          because: the mapping makes it the key of the elements
      state:
        wire: state
        kind: string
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
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
      read:
        method: GET
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
        unwraps: /taps
        among:
          name: name
        entries: ''
      update:
        method: PUT
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
      delete:
        method: PUT
        path: /beds/{bed}
        path_parameters:
          bed: bed
        body: by_method
    import:
    - bed
    - name
    on_destroy: delete
    protected_by: deletion_protection
    waiting:
      waits:
      - after:
        - create
        - update
        sign:
          attribute: state
        done:
        - open
        every: 1
      timeouts:
        create: 60
        read: 1200
        update: 1200
        delete: 1200
      lock: /beds/{bed}
    element:
      at: /taps
    schema_version: 0
    reasons:
    - rule: element.mapping
      because: the mapping makes it an element of the object that `GET /beds/{bed}` reads and `PUT /beds/{bed}` writes
    - rule: read.unwrap
      because: the response is an envelope around `/taps`
    - rule: parent.path_parameter
      because: '`bed` fills `{bed}`'
    - rule: wait.mapping
      because: the mapping sets `wait`
    - rule: lock.entry
      because: '`element` is `49c10b7e`, `timeouts` is `b587ff05`, `wait` is `5107b352`'
data_sources:
  garden_helper:
    lookup: one
    arguments:
      bed:
        wire: bed
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      helper:
        wire: helper
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_helper
    read:
      method: GET
      path: /beds/{bed}/helpers/{helper}
      path_parameters:
        bed: bed
        helper: helper
      body: by_method
      gone:
      - status: 400
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_label:
    lookup: one
    arguments:
      bed:
        wire: bed
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        description: The key of the entry.
    attributes: garden_label
    read:
      method: GET
      path: /beds/{bed}
      path_parameters:
        bed: bed
      body: by_method
      unwraps: /labels
      among:
        name: name
      entries: value
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`element` is `09e00a2e`'
  garden_tap:
    lookup: one
    arguments:
      bed:
        wire: bed
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        description: The key of the entry.
    attributes: garden_tap
    read:
      method: GET
      path: /beds/{bed}
      path_parameters:
        bed: bed
      body: by_method
      unwraps: /taps
      among:
        name: name
      entries: ''
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`element` is `49c10b7e`'
references:
  garden_helper:
    bed:
      resource: garden_tap
      attribute: name
      evidence: name
      tentative: true
  garden_label:
    bed:
      resource: garden_tap
      attribute: name
      evidence: operations
      tentative: true
  garden_tap:
    bed:
      resource: garden_label
      attribute: name
      evidence: operations
      tentative: true
skipped:
- subject: GET /jobs/{job}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
