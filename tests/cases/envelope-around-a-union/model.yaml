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
      dial:
        wire: dial
        kind:
          object:
            steps:
              wire: steps
              kind: integer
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
            type:
              wire: type
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: DIAL
              reasons:
              - rule: presence.tells_apart
                because: its value selects the object's variant
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        reasons:
        - rule: presence.form
          because: another variant may be set instead
        - rule: kind.variant
          because: it is one of the object's variants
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
          because: it fills the path parameter `{widget_identifier}`
      lamp:
        wire: lamp
        kind:
          object:
            type:
              wire: type
              kind: string
              presence: constant
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              default:
                string: LAMP
              reasons:
              - rule: presence.tells_apart
                because: its value selects the object's variant
            watts:
              wire: watts
              kind: integer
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
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        inline: true
        equality: exact
        reasons:
        - rule: presence.form
          because: another variant may be set instead
        - rule: kind.variant
          because: it is one of the object's variants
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
      note:
        wire: note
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
        path: /widgets
        body: by_method
        unwraps: /data
      read:
        method: GET
        path: /widgets/{widget_identifier}
        path_parameters:
          widget_identifier: id
        body: by_method
        unwraps: /data
      update:
        method: PUT
        path: /widgets/{widget_id}
        path_parameters:
          widget_id: id
        body: by_method
        unwraps: /data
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
    reasons:
    - rule: group.item
      because: '`/widgets/{widget_identifier}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /widgets` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /widgets/{widget_id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /widgets/{widget_identifier}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /widgets/{widget_id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /widgets/{widget_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`widget` is the last noun of its path'
    - rule: unwrap.fields
      because: '`/data` has 5 of the request''s 5 fields; runner-up the root has 0 of the request''s 5 fields'
    - rule: identity.candidates
      because: '`id` is assigned by the server; runner-up `name` is a required argument'
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: update.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`id` fills `{widget_identifier}`'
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
      path: /widgets/{widget_identifier}
      path_parameters:
        widget_identifier: id
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
