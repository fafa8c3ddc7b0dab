name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_widget:
    at: /widgets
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
        - rule: sent.repeated
          because: JSON:API updates require it
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: /attributes/name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.json_api
          because: it is a JSON:API attribute
      type:
        wire: type
        kind: string
        presence: constant
        plan: as_configured
        sent: on_create
        returned: never
        equality: exact
        default:
          string: widget_create
        reasons:
        - rule: presence.constant
          because: requests require it, and only one value is allowed
      type_on_update:
        wire: type
        kind: string
        presence: constant
        plan: as_configured
        sent: on_update
        returned: never
        equality: exact
        default:
          string: widget_update
        reasons:
        - rule: presence.constant
          because: the update request allows only this value, and the create request another
        - rule: sent.repeated
          because: it identifies the request
    operations:
      create:
        method: POST
        path: /widgets
        body: by_method
        wraps: data
        unwraps: /data
      read:
        method: GET
        path: /widgets/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /data
      update:
        method: PATCH
        path: /widgets/{id}
        path_parameters:
          id: id
        body: by_method
        wraps: data
        unwraps: /data
        always:
        - type_on_update
        - id
      delete:
        method: DELETE
        path: /widgets/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/widgets/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /widgets` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /widgets/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /widgets/{id}` scores 9: PATCH on the item with 2 of the create''s 2 fields (9)'
    - rule: delete.item
      because: '`DELETE /widgets/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `data`
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: update.wrap
      because: the request is an envelope around `data`
    - rule: update.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_widget:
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
    attributes: garden_widget
    read:
      method: GET
      path: /widgets/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
