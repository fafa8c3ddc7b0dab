name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_shed:
    at: /sheds
    attributes:
      kit:
        wire: kit
        kind:
          object:
            maker:
              wire: maker
              kind: string
              presence: optional
              plan: as_configured
              replaces: true
              sent: on_create
              returned: never
              equality: exact
              reasons:
              - rule: presence.request_only
                because: it is optional in requests and never returned
              - rule: replace.create_only
                because: the create request accepts it, and the update request does not
        presence: optional
        plan: as_configured
        replaces: true
        sent: on_create
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: it is optional in requests and never returned
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: on_create
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: identity.path_parameter
          because: it fills the path parameter `{name}`
      plot:
        wire: plot
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.mapping
          because: the mapping lists it under `parameters`
        - rule: mapping.attribute
          because: the mapping sets `replace`, `required`
      type:
        wire: type
        kind: string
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
        path: /sheds
        query:
          plot:
            attribute: plot
        body: by_method
        unwraps: /metadata
      read:
        method: GET
        path: /sheds/{name}
        path_parameters:
          name: name
        query:
          plot:
            attribute: plot
        body: by_method
        unwraps: /metadata
      update:
        method: PUT
        path: /sheds/{name}
        path_parameters:
          name: name
        query:
          plot:
            attribute: plot
        body: by_method
        unwraps: /metadata
      delete:
        method: DELETE
        path: /sheds/{name}
        path_parameters:
          name: name
        query:
          plot:
            attribute: plot
        body: by_method
      then:
      - when: update
        call:
          method: POST
          path: /sheds/{name}
          path_parameters:
            name: name
          query:
            plot:
              attribute: plot
          body:
            only:
            - name
    import:
    - name
    - plot
    on_destroy: delete
    waiting:
      waits:
      - after:
        - create
        - update
        - delete
        sign:
          answer: operation
        field: status
        done:
        - done
        fail:
        - failed
        message: why
        every: 1
      timeouts:
        create: 1200
        read: 1200
        update: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{name}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 10: POST on the collection (10); runner-up `PUT /sheds/{name}` scores 8: PUT on the item (8); runner-up `POST /sheds/{name}` scores 7: POST on the item (7)'
    - rule: read.get_item
      because: '`GET /sheds/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{name}` scores 8: PUT on the item with 1 of the create''s 3 fields (8); runner-up `POST /sheds/{name}` scores 1: POST on the item with 1 of the create''s 3 fields (6), another operation accepts more fields (-5)'
    - rule: delete.item
      because: '`DELETE /sheds/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: create.unwrap
      because: the response is an envelope around `/metadata`
    - rule: read.unwrap
      because: the response is an envelope around `/metadata`
    - rule: update.unwrap
      because: the response is an envelope around `/metadata`
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.mapping
      because: the mapping sets `wait`
    - rule: lock.entry
      because: '`parameters` is `e079c371`, `then` is `2f8e2665`, `wait` is `e5c86b53`'
skipped:
- subject: garden_shed
  reason: the mapping's `generate` excludes this data source
  deliberate: true
