name: acme
registry: acme/acme
version: 0.1.0
title: Acme API
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_meter:
    at: /meters
    attributes:
      acme_id:
        wire: acme_id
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
          because: it fills the path parameter `{meter_id}`
      acme_tenant_id:
        wire: acme_tenant_id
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
        path: /meters
        body: by_method
      read:
        method: GET
        path: /meters/{meter_id}
        path_parameters:
          meter_id: acme_id
        body: by_method
      delete:
        method: DELETE
        path: /meters/{meter_id}
        path_parameters:
          meter_id: acme_id
        body: by_method
    import:
    - acme_id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{meter_id}`, so `acme_id` fills it
      confidence: medium
      alternatives:
      - 'id: acme_id'
      - 'id: acme_tenant_id'
      - 'id: name'
    reasons:
    - rule: group.item
      because: '`/meters/{meter_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /meters` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /meters/{meter_id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /meters/{meter_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`meter` is the last noun of its path'
    - rule: identity.candidates
      because: '`acme_id` is assigned by the server; runner-up `name` is a required argument'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`acme_id` fills `{meter_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_tenant:
    at: /tenants
    description: A tenant
    attributes:
      acme_id:
        wire: acme_id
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
      external_id:
        wire: external_id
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{external_tenant_id}`
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      phone:
        wire: phone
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
    operations:
      create:
        method: POST
        path: /tenants
        body: by_method
      read:
        method: GET
        path: /tenants/{external_tenant_id}
        path_parameters:
          external_tenant_id: external_id
        body: by_method
      update:
        method: POST
        path: /tenants
        body: by_method
      delete:
        method: DELETE
        path: /tenants/{external_tenant_id}
        path_parameters:
          external_tenant_id: external_id
        body: by_method
    import:
    - external_id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{external_tenant_id}`, so `external_id` fills it
      confidence: medium
      alternatives:
      - 'id: external_id'
      - 'id: acme_id'
      - 'id: name'
    reasons:
    - rule: group.item
      because: '`/tenants/{external_tenant_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /tenants` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /tenants/{external_tenant_id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /tenants/{external_tenant_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tenant` is the last noun of its path'
    - rule: update.upsert
      because: '`POST /tenants` creates or updates the object with its key'
    - rule: identity.candidates
      because: '`external_id` is a required argument; runner-up `name` is an optional argument'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`external_id` fills `{external_tenant_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_meter:
    lookup: one
    arguments:
      acme_id:
        wire: acme_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: acme_meter
    read:
      method: GET
      path: /meters/{meter_id}
      path_parameters:
        meter_id: acme_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_tenant:
    description: A tenant
    lookup: one
    arguments:
      external_id:
        wire: external_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: acme_tenant
    read:
      method: GET
      path: /tenants/{external_tenant_id}
      path_parameters:
        external_tenant_id: external_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
candidates:
  lease:
    at: /tenants/{external_tenant_id}/leases/{lease_id}
    doubts:
    - rule: create.needs_entry
      because: the document does not show that `POST /leases` creates the objects at `/tenants/{external_tenant_id}/leases/{lease_id}`
      confidence: low
    confirmed_by:
      entry: '{create: POST /leases, read: {list: "GET /tenants/{external_tenant_id}/leases"}, delete: "DELETE /tenants/{external_tenant_id}/leases/{lease_id}"}'
skipped:
- subject: DELETE /tenants/{external_tenant_id}/leases/{lease_id}
  reason: '`lease` cannot be a resource: confidence is low, because the document does not show that `POST /leases` creates the objects at `/tenants/{external_tenant_id}/leases/{lease_id}`; `gen explain lease` shows what the mapping needs'
- subject: GET /tenants/{external_tenant_id}/leases
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: POST /leases
  reason: '`lease` cannot be a resource: confidence is low, because the document does not show that `POST /leases` creates the objects at `/tenants/{external_tenant_id}/leases/{lease_id}`; `gen explain lease` shows what the mapping needs'
