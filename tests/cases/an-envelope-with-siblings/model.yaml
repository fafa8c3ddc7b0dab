name: acme
registry: acme/acme
version: 0.1.0
title: Widgets
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_widget:
    at: /widgets
    attributes:
      handles:
        wire: handles
        kind:
          list:
            object:
              size:
                wire: size
                kind: integer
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
          because: it fills the path parameter `{widget_id}`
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
    operations:
      create:
        method: POST
        path: /widgets
        body:
          fixed: '{"handles":"{handles}","widget":"{*}"}'
        wraps: /widget
        unwraps: /widget
      read:
        method: GET
        path: /widgets/{widget_id}
        path_parameters:
          widget_id: id
        body: by_method
        unwraps: /widget
      update:
        method: PATCH
        path: /widgets/{widget_id}
        path_parameters:
          widget_id: id
        body: by_method
        wraps: widget
        unwraps: /widget
      delete:
        method: DELETE
        path: /widgets/{widget_id}
        path_parameters:
          widget_id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: create.paired
      because: only their schemas join `POST /widgets` and its other operations
      confidence: medium
      alternatives:
      - 'create: POST /widgets'
    reasons:
    - rule: group.item
      because: '`/widgets/{widget_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /widgets` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /widgets/{widget_id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /widgets/{widget_id}` scores 9: PATCH on the item with 1 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /widgets/{widget_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"body":{"handles":"{handles}","widget":"{*}"},"call":"POST /widgets","unwrap":"widget"},"delete":{"call":"DELETE /widgets/{id}"},"read":{"call":"GET /widgets/{id}","unwrap":"widget"},"update":{"call":"PATCH /widgets/{id}","unwrap":"widget","wrap":"widget"}}'
    - rule: create.wrap
      because: the request is an envelope around `/widget`
    - rule: create.unwrap
      because: the response is an envelope around `/widget`
    - rule: read.unwrap
      because: the response is an envelope around `/widget`
    - rule: update.wrap
      because: the request is an envelope around `widget`
    - rule: update.unwrap
      because: the response is an envelope around `/widget`
    - rule: identity.path_parameter
      because: '`id` fills `{widget_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  acme_widget:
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
    attributes: acme_widget
    read:
      method: GET
      path: /widgets/{widget_id}
      path_parameters:
        widget_id: id
      body: by_method
      unwraps: /widget
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
