name: machines
registry: acme/machines
version: 0.1.0
title: Machines
endpoint:
  default: ''
  environment: MACHINES_ENDPOINT
resources:
  machines_machine:
    at: /machines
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
      public_net:
        wire: public_net
        kind:
          object:
            ipv4:
              wire: ipv4
              kind:
                object:
                  dns_ptr:
                    wire: dns_ptr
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
                    - rule: plan.stable_name
                      because: servers set properties of this name only once
                  ip:
                    wire: ip
                    kind: string
                    presence: computed
                    plan: changes_on_update
                    sent: always
                    returned: always
                    equality: exact
                    description: The machine's IP address.
                    reasons:
                    - rule: presence.answer_only
                      because: no request accepts it
                    - rule: plan.volatile
                      because: an update of the object may change it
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
              - rule: field.kept
                because: requests take only its id, and no other type has its values
            ipv4_id:
              wire: /ipv4/id
              sent_at: /ipv4
              kind: integer
              presence: optional
              plan: as_configured
              replaces: true
              sent: on_create
              returned: always
              equality: exact
              description: ID of the address to use. If omitted, a new one is created.
              reasons:
              - rule: presence.nullable
                because: it is optional in requests, and null means unset
              - rule: replace.create_only
                because: the create request accepts it, and the update request does not
              - rule: field.expanded
                because: responses have it at `ipv4.id`
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: on_create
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
        path: /machines
        body: by_method
      read:
        method: GET
        path: /machines/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /machines/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /machines/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/machines/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /machines` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /machines/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /machines/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /machines/{id}` scores 8: PUT on the item with 1 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /machines/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`machine` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  machines_machine:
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
    attributes: machines_machine
    read:
      method: GET
      path: /machines/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
