name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_kiosk:
    at: /kiosks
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
      posters:
        wire: posters
        kind:
          list:
            object:
              name:
                wire: name
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: never
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
              text:
                wire: text
                kind: string
                presence: required
                plan: as_configured
                sent: always
                returned: never
                equality: exact
                reasons:
                - rule: presence.required
                  because: the create request requires it
        presence: optional
        plan: as_configured
        sent: on_create
        returned: never
        equality:
          matched_by: name
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: collection.matched
          because: its elements have a key, which matches them when a response reorders them
        - rule: replace.in_place
          because: '`PUT /kiosks/{id}/posters` changes it'
    operations:
      create:
        method: POST
        path: /kiosks
        body: by_method
      read:
        method: GET
        path: /kiosks/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /kiosks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /kiosks/{id}
        path_parameters:
          id: id
        body: by_method
      then:
      - when: update
        call:
          method: PUT
          path: /kiosks/{id}/posters
          path_parameters:
            id: id
          body:
            fixed: '"{posters}"'
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/kiosks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /kiosks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /kiosks/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /kiosks/{id}` scores 9: PATCH on the item with 1 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /kiosks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`kiosk` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_kiosk:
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
    attributes: acme_kiosk
    read:
      method: GET
      path: /kiosks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
