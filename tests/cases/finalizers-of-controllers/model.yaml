name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_workload:
    at: /workloads
    attributes:
      api_version:
        wire: apiVersion
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      kind:
        wire: kind
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
      metadata:
        wire: metadata
        kind:
          object:
            annotations:
              wire: annotations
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
            finalizers:
              wire: finalizers
              kind:
                list: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              reset: empty
              equality: exact
              reasons:
              - rule: removal.clears
                because: it is empty unless it is configured, so removing it clears it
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
              presence: optional_computed
              plan: keeps_prior_value
              replaces: true
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
              - rule: identity.metadata
                because: it fills the path parameter `{name}`
            resource_version:
              wire: resourceVersion
              kind: string
              presence: optional_computed
              plan: changes_on_update
              sent: always
              returned: always
              equality: exact
              handling:
                lock_version: true
              reasons:
              - rule: presence.optional_in_answer
                because: it is optional in requests, and responses return the server's value if it is omitted
              - rule: plan.touched_name
                because: servers set properties of this name on every update, although requests list it
              - rule: sent.lock_version
                because: its name is that of a version for optimistic locking
            uid:
              wire: uid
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
      spec:
        wire: spec
        kind:
          object:
            image:
              wire: image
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
    operations:
      create:
        method: POST
        path: /workloads
        body: by_method
      read:
        method: GET
        path: /workloads/{name}
        path_parameters:
          name: metadata.name
        body: by_method
      update:
        method: PUT
        path: /workloads/{name}
        path_parameters:
          name: metadata.name
        body: by_method
      delete:
        method: DELETE
        path: /workloads/{name}
        path_parameters:
          name: metadata.name
        body: by_method
    import:
    - metadata.name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/workloads/{name}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /workloads` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /workloads/{name}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /workloads/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /workloads/{name}` scores 8: PUT on the item with 4 of the create''s 4 fields (8)'
    - rule: delete.item
      because: '`DELETE /workloads/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`workload` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`metadata.name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_workload:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: acme_workload
    read:
      method: GET
      path: /workloads/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
