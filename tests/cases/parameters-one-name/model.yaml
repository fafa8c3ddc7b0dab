# warning[G301]: the parameters `on_shelf` and `on-shelf` would both be the attribute `on_shelf`
#   --> openapi.yaml:17:11
#    |
# 17 |         - {name: on-shelf, in: query, required: true, schema: {type: string}}
#    |           ^ becomes `on_shelf_in_query`
#    |
#   ::: openapi.yaml:18:11
#    |
# 18 |         - {name: on_shelf, in: header, required: true, schema: {type: string}}
#    |           - keeps the name `on_shelf`
#    |
#    = help: give `on_shelf_in_query` a descriptive name with `rename`, under the resource's `attributes` in the mapping
# warning[G301]: `hall` is both a path parameter and a query parameter, and both would be the attribute `hall`
#  --> openapi.yaml:8:11
#   |
# 8 |         - {name: hall, in: query, schema: {type: string}}
#   |           ^ becomes `hall_in_query`
#   |
#  ::: openapi.yaml:7:11
#   |
# 7 |         - {name: hall, in: path, required: true, schema: {type: string}}
#   |           - keeps the name `hall`
#   |
#   = help: nothing needs doing: configurations set this parameter as `hall_in_query`
# warning[G301]: the parameters `of_kind` and `of-kind` would both be the attribute `of_kind`
#   --> openapi.yaml:9:11
#    |
#  9 |         - {name: of-kind, in: query, schema: {type: string}}
#    |           ^ becomes `of_kind_2`
#    |
#   ::: openapi.yaml:10:11
#    |
# 10 |         - {name: of_kind, in: query, schema: {type: integer}}
#    |           - keeps the name `of_kind`
#    |
#    = help: nothing needs doing: configurations set this parameter as `of_kind_2`
name: lampshop
registry: acme/lampshop
version: 0.1.0
title: Lamp Shop
endpoint:
  default: ''
  environment: LAMPSHOP_ENDPOINT
resources:
  lampshop_lamp:
    at: /halls/{hall}/lamps
    attributes:
      hall:
        wire: hall
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{hall}`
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
          because: it fills the path parameter `{id}`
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
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      on_shelf:
        wire: on_shelf
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`POST /halls/{hall}/lamps` requires it'
      on_shelf_in_query:
        wire: on-shelf
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`POST /halls/{hall}/lamps` requires it'
    operations:
      create:
        method: POST
        path: /halls/{hall}/lamps
        path_parameters:
          hall: hall
        query:
          hall:
            attribute: hall
          on-shelf:
            attribute: on_shelf_in_query
        headers:
          on_shelf:
            attribute: on_shelf
        body: by_method
      read:
        method: GET
        path: /halls/{hall}/lamps/{id}
        path_parameters:
          hall: hall
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /halls/{hall}/lamps/{id}
        path_parameters:
          hall: hall
          id: id
        body: by_method
      list:
        method: GET
        path: /halls/{hall}/lamps
        path_parameters:
          hall: hall
        body: by_method
    import:
    - hall
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/halls/{hall}/lamps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /halls/{hall}/lamps` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /halls/{hall}/lamps/{id}` scores 10: GET on the item (10); runner-up `GET /halls/{hall}/lamps` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /halls/{hall}/lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /halls/{hall}/lamps` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`hall` fills `{hall}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /halls/{hall}/lamps` contain the ids of their objects
data_sources:
  lampshop_lamp:
    lookup: one
    arguments:
      hall:
        wire: hall
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - name
      name:
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: lampshop_lamp
    read:
      method: GET
      path: /halls/{hall}/lamps/{id}
      path_parameters:
        hall: hall
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /halls/{hall}/lamps
        path_parameters:
          hall: hall
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /halls/{hall}/lamps` returns the `name` of all objects'
  lampshop_lamps:
    lookup:
      many: lamps
    arguments:
      hall:
        wire: hall
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      hall_in_query:
        wire: hall
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      of_kind:
        wire: of_kind
        kind: integer
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      of_kind_2:
        wire: of-kind
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: never
        equality: exact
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
        - rule: plan.never_updated
          because: the object is never updated
      name:
        wire: name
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
    read:
      method: GET
      path: /halls/{hall}/lamps
      path_parameters:
        hall: hall
      query:
        hall:
          attribute: hall_in_query
        of-kind:
          attribute: of_kind_2
        of_kind:
          attribute: of_kind
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
