# note[G304]: `parent` is recursive, so it becomes a JSON string where it repeats
#    --> openapi.yaml:151:5
#     |
# 151 |     Pump:
#     |     ^^^^ this schema
#     |
#     = help: nothing needs doing: configurations set it with `jsonencode`, and no data is lost
name: yard
registry: acme/yard
version: 0.1.0
title: Yard
endpoint:
  default: ''
  environment: YARD_ENDPOINT
resources:
  yard_bin:
    at: /bins
    attributes:
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{bin_id}`
        - rule: parameter.required
          because: '`GET /bins/{bin_id}` requires it'
        - rule: identity.server_assigned
          because: the server assigns it, and requests only repeat it
        - rule: field.waived
          because: it is required only of responses
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {required: true}` makes it an argument'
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
        path: /bins
        body: by_method
      read:
        method: GET
        path: /bins/{bin_id}
        path_parameters:
          bin_id: id
        query:
          bin_id:
            attribute: id
        body: by_method
      delete:
        method: DELETE
        path: /bins/{bin_id}
        path_parameters:
          bin_id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/bins/{bin_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /bins` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /bins/{bin_id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /bins/{bin_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bin` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{bin_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_hall:
    at: /halls
    attributes:
      floor:
        wire: floor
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
      hall:
        wire: hall
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: identity.path_parameter
          because: it fills the path parameter `{hall}`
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
        path: /halls
        body: by_method
        told:
          answer: ''
      read:
        method: GET
        path: /halls/{hall}
        path_parameters:
          hall: hall
        body: by_method
      delete:
        method: DELETE
        path: /halls/{hall}
        path_parameters:
          hall: hall
        body: by_method
    import:
    - hall
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/halls/{hall}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /halls` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /halls/{hall}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /halls/{hall}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`hall` is the last noun of its path'
    - rule: identity.candidates
      because: '`hall` is in no body, so a create must discover it; runner-up `name` is a required argument'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`hall` fills `{hall}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_key:
    at: /keys
    attributes:
      id:
        wire: id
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{key}`
      key:
        wire: key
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
        path: /keys
        body: by_method
      read:
        method: GET
        path: /keys/{key}
        path_parameters:
          key: id
        body: by_method
      delete:
        method: DELETE
        path: /keys/{key}
        path_parameters:
          key: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/keys/{key}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /keys` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /keys/{key}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /keys/{key}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`key` is the last noun of its path'
    - rule: identity.candidates
      because: '`id` is assigned by the server; runner-up `key` is a required argument'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{key}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_lease:
    at: /leases
    attributes:
      ip:
        wire: ip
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
          because: it fills the path parameter `{lease}`
      region:
        wire: region
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
    operations:
      create:
        method: POST
        path: /leases
        body: by_method
      read:
        method: GET
        path: /leases/{lease}
        path_parameters:
          lease: ip
        body: by_method
      delete:
        method: DELETE
        path: /leases/{lease}
        path_parameters:
          lease: ip
        body: by_method
    import:
    - ip
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{lease}`, so `ip` fills it
      confidence: medium
      alternatives:
      - 'id: ip'
    reasons:
    - rule: group.item
      because: '`/leases/{lease}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /leases` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /leases/{lease}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /leases/{lease}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lease` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`ip` fills `{lease}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_loom:
    at: /looms
    attributes:
      entity_id:
        wire: entity_id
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
          because: it fills the path parameter `{id}`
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
        path: /looms
        body: by_method
      read:
        method: GET
        path: /looms/{id}
        path_parameters:
          id: entity_id
        body: by_method
      delete:
        method: DELETE
        path: /looms/{id}
        path_parameters:
          id: entity_id
        body: by_method
    import:
    - entity_id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{id}`, so `entity_id` fills it
      confidence: medium
      alternatives:
      - 'id: entity_id'
      - 'id: name'
    reasons:
    - rule: group.item
      because: '`/looms/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /looms` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /looms/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /looms/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`loom` is the last noun of its path'
    - rule: identity.candidates
      because: '`entity_id` is assigned by the server; runner-up `name` is a required argument'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`entity_id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_mill:
    at: /mills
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
          because: it fills the path parameter `{id}`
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
      wheel_ids:
        wire: /wheels/*/id
        kind:
          list: string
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
        - rule: field.kept
          because: it is read from `wheels.*.id`
    operations:
      create:
        method: POST
        path: /mills
        body: by_method
      read:
        method: GET
        path: /mills/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /mills/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/mills/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /mills` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /mills/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /mills/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`mill` is the last noun of its path'
    - rule: attribute.omitted
      because: '`wheels` is left out: it is a copy of another object; `wheels: {ignore: false}` keeps it'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.reference
      because: '`wheel_ids` has the schema of `yard_mill_wheel`'
  yard_mill_wheel:
    at: /mills/{mill_id}/wheels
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
          because: it fills the path parameter `{id}`
      label:
        wire: label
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
      mill_id:
        wire: mill_id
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
          because: it fills the path parameter `{mill_id}`
    operations:
      create:
        method: POST
        path: /mills/{mill_id}/wheels
        path_parameters:
          mill_id: mill_id
        body: by_method
      read:
        method: GET
        path: /mills/{mill_id}/wheels/{id}
        path_parameters:
          id: id
          mill_id: mill_id
        body: by_method
      delete:
        method: DELETE
        path: /mills/{mill_id}/wheels/{id}
        path_parameters:
          id: id
          mill_id: mill_id
        body: by_method
    import:
    - mill_id
    - id
    on_destroy: delete
    find:
      method: GET
      path: /mills/{id}
      path_parameters:
        id: mill_id
      body: by_method
      unwraps: /wheels
      among:
        label: label
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/mills/{mill_id}/wheels/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /mills/{mill_id}/wheels` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /mills/{mill_id}/wheels/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /mills/{mill_id}/wheels/{id}` scores 10: DELETE on the item (10)'
    - rule: name.parent
      because: '`mill_wheel` begins with its parent'
    - rule: identity.find
      because: the create returns the parent, and `GET /mills/{id}` lists objects with their `label`
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`mill_id` fills `{mill_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_pump:
    at: /pumps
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
          because: it fills the path parameter `{id}`
      parent_id:
        wire: /parent/id
        sent_at: /parent_id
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
        - rule: field.expanded
          because: responses have it at `parent.id`
      serial:
        wire: serial
        kind: string
        presence: optional
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        equality: exact
        validators:
        - pattern: ^[a-z]+$
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: validate.delimited
          because: the slashes around its pattern are no part of it; `validate` sets another
      type:
        wire: type
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        equality: exact
        validators:
        - one_of:
          - hand
          - steam
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: returned.namesake
          because: 'responses have a constant of the same name; `read: always` compares it with that'
    operations:
      create:
        method: POST
        path: /pumps
        body: by_method
      read:
        method: GET
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.partial
      because: '`GET /pumps/{id}` does not return most arguments, so drift in `serial`, `type` goes unnoticed'
      confidence: medium
      alternatives:
      - 'read: GET /pumps/{id}'
    reasons:
    - rule: group.item
      because: '`/pumps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pumps` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pumps/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /pumps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pump` is the last noun of its path'
    - rule: attribute.omitted
      because: '`parent` is left out: it is a copy of another object; `parent: {ignore: false}` keeps it'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.reference
      because: '`parent_id` has the schema of `yard_pump`'
  yard_vat:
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
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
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
        path: /vats
        body: by_method
        told:
          answer: /vatId
      read:
        method: GET
        path: /vats/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /vats/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: create.paired
      because: only their schemas join `POST /vats` and its other operations
      confidence: medium
      alternatives:
      - 'create: POST /vats'
    reasons:
    - rule: group.item
      because: '`/vats/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /vats` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /vats/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /vats/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`vat` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"call":"POST /vats"},"delete":{"call":"DELETE /vats/{id}"},"id":"/vatId","read":{"call":"GET /vats/{id}"}}'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  yard_bin:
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
    attributes: yard_bin
    read:
      method: GET
      path: /bins/{bin_id}
      path_parameters:
        bin_id: id
      query:
        bin_id:
          attribute: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_hall:
    lookup: one
    arguments:
      hall:
        wire: hall
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: yard_hall
    read:
      method: GET
      path: /halls/{hall}
      path_parameters:
        hall: hall
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_key:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: yard_key
    read:
      method: GET
      path: /keys/{key}
      path_parameters:
        key: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_lease:
    lookup: one
    arguments:
      ip:
        wire: ip
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: yard_lease
    read:
      method: GET
      path: /leases/{lease}
      path_parameters:
        lease: ip
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_loom:
    lookup: one
    arguments:
      entity_id:
        wire: entity_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: yard_loom
    read:
      method: GET
      path: /looms/{id}
      path_parameters:
        id: entity_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_mill:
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
    attributes: yard_mill
    read:
      method: GET
      path: /mills/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_mill_wheel:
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
      mill_id:
        wire: mill_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: yard_mill_wheel
    read:
      method: GET
      path: /mills/{mill_id}/wheels/{id}
      path_parameters:
        id: id
        mill_id: mill_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_pump:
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
    attributes: yard_pump
    read:
      method: GET
      path: /pumps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_vat:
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
    attributes: yard_vat
    read:
      method: GET
      path: /vats/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
references:
  yard_mill:
    wheel_ids:
      resource: yard_mill_wheel
      attribute: id
      evidence: schema
  yard_mill_wheel:
    mill_id:
      resource: yard_mill
      attribute: id
      evidence: path
  yard_pump:
    parent_id:
      resource: yard_pump
      attribute: id
      evidence: schema
skipped:
- subject: yard_mill
  reason: '`wheels` is left out: it is a copy of another object; `wheels: {ignore: false}` keeps it'
  deliberate: true
- subject: yard_pump
  reason: '`parent` is left out: it is a copy of another object; `parent: {ignore: false}` keeps it'
  deliberate: true
