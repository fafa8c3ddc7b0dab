name: racks
registry: acme/racks
version: 0.1.0
title: Racks
endpoint:
  default: https://racks.example
  environment: RACKS_ENDPOINT
resources:
  racks_server:
    at: /servers
    attributes:
      disk:
        wire: disk
        kind:
          object:
            image:
              wire: image
              kind:
                object:
                  image:
                    wire: image
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the object may have
            size:
              wire: size
              kind:
                object:
                  size:
                    wire: size
                    kind: integer
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the object may have
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
          because: no request takes it
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
      net:
        wire: net
        kind:
          object:
            private:
              wire: private
              kind:
                object:
                  network:
                    wire: network
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the object may have
            public:
              wire: public
              kind:
                object:
                  address:
                    wire: address
                    kind: string
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the request that makes the object requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the object may have
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
    operations:
      create:
        method: POST
        path: /servers
        body: by_method
      read:
        method: GET
        path: /servers/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /servers/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /servers/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/servers/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /servers` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /servers/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /servers/{id}` scores 9: PATCH on the item with 3 of the create''s 3 fields (9)'
    - rule: delete.item
      because: '`DELETE /servers/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`server` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  racks_server:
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
    attributes: racks_server
    read:
      method: GET
      path: /servers/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
