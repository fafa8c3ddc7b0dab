# note[G307]: `pin` of `meadow` may be a secret, and Terraform shows it
#   --> openapi.yaml:75:9
#    |
# 75 |         pin: {type: string, x-speakeasy-terraform-write-only: true}
#    |         ^^^ `pin`
#    |
#    = help: write `pin: {sensitive: true}` in the mapping under `resources: meadow: attributes:` to hide it, or `{sensitive: false}` if it is none
name: farm
registry: acme/farm
version: 0.1.0
title: Farm
endpoint:
  default: ''
  environment: FARM_ENDPOINT
resources:
  farm_meadow:
    at: /fields
    description: Grass that is cut.
    attributes:
      changed_at:
        wire: changedAt
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
        - rule: extension
          because: '`x-speakeasy-param-suppress-computed-diff` says so'
      cut_by:
        wire: cutBy
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: extension
          because: '`x-speakeasy-param-computed` says so'
      extra:
        wire: extra
        kind: json
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        equality: json
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
        - rule: kind.json
          because: the schema allows any value
        - rule: extension
          because: '`x-speakeasy-type-override` says so'
      old:
        wire: old
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        deprecated: Say `plot`.
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: extension
          because: '`x-speakeasy-deprecation-message` says so'
      pin:
        wire: pin
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        write_only: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: extension
          because: '`x-speakeasy-terraform-write-only` says so'
      plan_only:
        wire: planOnly
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: extension
          because: '`x-speakeasy-terraform-plan-only` says so'
      plot:
        wire: plot
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: replace.extension
          because: a vendor extension says that it cannot be changed
        - rule: extension
          because: '`x-speakeasy-param-optional` says so'
        - rule: extension
          because: '`x-speakeasy-param-force-new` says so'
        - rule: request.needs
          because: the update's body requires it
        - rule: mapping.attribute
          because: the mapping says so
      size:
        wire: size
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: extension
          because: '`x-speakeasy-param-optional` says so'
        - rule: extension
          because: '`x-speakeasy-param-sensitive` says so'
        - rule: request.needs
          because: the update's body requires it
      soil:
        wire: soil
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: |-
          - `clay`: Heavy.
          - `sand`: Light.
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: extension
          because: '`x-speakeasy-unknown-values` says so'
      sown:
        wire: sown
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
        - rule: extension
          because: '`x-speakeasy-param-readonly` says so'
      tag:
        wire: uniqueTag
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
        - rule: extension
          because: '`x-speakeasy-name-override` says so'
        - rule: identity.path_parameter
          because: '`{field}` of the path is filled from it'
        - rule: extension
          because: '`x-speakeasy-match` says so'
    operations:
      create:
        method: POST
        path: /fields
        body: by_method
        unwraps: /data
      read:
        method: GET
        path: /fields/{field}
        path_parameters:
          field: tag
        body: by_method
        unwraps: /data
      update:
        method: POST
        path: /fields/{field}/amend
        path_parameters:
          field: tag
        body: by_method
        unwraps: /data
      delete:
        method: DELETE
        path: /fields/{field}
        path_parameters:
          field: tag
        body: by_method
      list:
        method: GET
        path: /fields
        body: by_method
    import:
    - tag
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: identity.guess
      because: no property is named like `{field}`, so `tag` fills it
      confidence: medium
      alternatives:
      - 'id: tag'
    reasons:
    - rule: group.item
      because: '`/fields/{field}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /fields` scores 12: POST on the collection (10), returns what the read returns (+2); runner-up `PUT /fields/{field}` scores 10: PUT on the item (8), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /fields/{field}` scores 10: GET on the item (10); runner-up `GET /fields` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /fields/{field}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /fields` scores 10: GET on the collection (10)'
    - rule: update.extension
      because: '`x-speakeasy-entity-operation` names `POST /fields/{field}/amend`'
    - rule: extension
      because: '`x-speakeasy-entity-operation` says so'
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: update.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`tag` fills `{field}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /fields` tell which objects they are
  farm_storehouse:
    at: /barns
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
      mode:
        wire: X-Mode
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`POST /barns` requires it'
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
    operations:
      create:
        method: POST
        path: /barns
        headers:
          X-Mode:
            attribute: mode
        body: by_method
      read:
        method: GET
        path: /barns/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /barns/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/barns/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /barns` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /barns/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /barns/{id}` scores 10: DELETE on the item (10)'
    - rule: extension
      because: '`x-speakeasy-entity` says so'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  farm_meadow:
    description: Grass that is cut.
    lookup: one
    arguments:
      tag:
        wire: uniqueTag
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: farm_meadow
    read:
      method: GET
      path: /fields/{field}
      path_parameters:
        field: tag
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
  farm_meadows:
    lookup:
      many: fields
    arguments: {}
    attributes:
      changed_at:
        wire: changedAt
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      cut_by:
        wire: cutBy
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      old:
        wire: old
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        deprecated: The API's document marks it as deprecated.
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      pin:
        wire: pin
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      plan_only:
        wire: planOnly
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      plot:
        wire: plot
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: mapping.attribute
          because: the mapping says so
      size:
        wire: size
        kind: integer
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      soil:
        wire: soil
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        description: |-
          - `clay`: Heavy.
          - `sand`: Light.
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: extension
          because: '`x-speakeasy-unknown-values` says so'
      sown:
        wire: sown
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
      tag:
        wire: uniqueTag
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: extension
          because: '`x-speakeasy-name-override` says so'
    read:
      method: GET
      path: /fields
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  farm_storehouse:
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
    attributes: farm_storehouse
    read:
      method: GET
      path: /barns/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
skipped:
- subject: PUT /fields/{field}
  reason: no resource needs this PUT; the mapping can name it as an operation of one
