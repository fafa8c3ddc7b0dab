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
    description: A widget
    attributes:
      colour:
        wire: colour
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
          because: it fills the path parameter `{widget_id}`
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
    operations:
      create:
        method: POST
        path: /widget
        body: by_method
        wraps: data
        unwraps: /data
      read:
        method: GET
        path: /widgets/{widget_id}
        path_parameters:
          widget_id: id
        body: by_method
        unwraps: /data
      delete:
        method: DELETE
        path: /widget/{widget_id}
        path_parameters:
          widget_id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/widget/{widget_id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /widget` scores 12: POST on the collection (10), named as a create (+2)'
    - rule: delete.item
      because: '`DELETE /widget/{widget_id}` scores 10: DELETE on the item (10)'
    - rule: read.elsewhere
      because: '`GET /widgets/{widget_id}` has the same response as the create'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: create.wrap
      because: the request is an envelope around `data`
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`id` fills `{widget_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_widget:
    description: A widget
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
      unwraps: /data
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
skipped:
- subject: POST /widgets
  reason: no resource uses this POST; the mapping can make it the create of one, or an action
