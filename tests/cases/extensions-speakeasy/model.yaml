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
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: extension
          because: '`x-speakeasy-param-suppress-computed-diff` specifies it'
      cut_by:
        wire: cutBy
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
          because: it is optional in requests and never returned
        - rule: kind.json
          because: the schema allows any value
        - rule: extension
          because: '`x-speakeasy-type-override` specifies it'
      old:
        wire: old
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        deprecated: Say `plot`.
        alias_of: plot
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: extension
          because: '`x-speakeasy-deprecation-message` specifies it'
        - rule: sent.alias
          because: it is deprecated, and its description names `plot`
      pin:
        wire: pin
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: never
        write_only: true
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: sensitive.likely
          because: its name or description suggests a secret
        - rule: extension
          because: '`x-speakeasy-terraform-write-only` specifies it'
      plan_only:
        wire: planOnly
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
          because: the create request requires it
        - rule: replace.extension
          because: a vendor extension marks it as immutable
        - rule: extension
          because: '`x-speakeasy-param-optional` specifies it'
        - rule: extension
          because: '`x-speakeasy-param-force-new` specifies it'
        - rule: request.needs
          because: the update's body requires it
        - rule: mapping.attribute
          because: the mapping sets `required`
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
          because: the create request requires it
        - rule: extension
          because: '`x-speakeasy-param-optional` specifies it'
        - rule: extension
          because: '`x-speakeasy-param-sensitive` specifies it'
        - rule: request.needs
          because: the update's body requires it
      soil:
        wire: soil
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        description: |-
          - `clay`: Heavy.
          - `sand`: Light.
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: extension
          because: '`x-speakeasy-unknown-values` specifies it'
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
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: extension
          because: '`x-speakeasy-param-readonly` specifies it'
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
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: extension
          because: '`x-speakeasy-name-override` specifies it'
        - rule: identity.path_parameter
          because: it fills the path parameter `{field}`
        - rule: extension
          because: '`x-speakeasy-match` specifies it'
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
      because: '`POST /fields` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /fields/{field}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /fields/{field}` scores 10: GET on the item (10); runner-up `GET /fields` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /fields/{field}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /fields` scores 10: GET on the collection (10)'
    - rule: update.extension
      because: '`x-speakeasy-entity-operation` names `POST /fields/{field}/amend`'
    - rule: extension
      because: '`x-speakeasy-entity-operation` specifies it'
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: update.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`tag` fills `{field}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /fields` contain the ids of their objects
    - rule: lock.entry
      because: '`extensions` is `6c5958d0`'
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      mode:
        wire: X-Mode
        kind: string
        presence: required
        plan: as_configured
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
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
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
      because: '`POST /barns` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /barns/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /barns/{id}` scores 10: DELETE on the item (10)'
    - rule: extension
      because: '`x-speakeasy-entity` specifies it'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: lock.entry
      because: '`extensions` is `6c5958d0`'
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
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`extensions` is `6c5958d0`'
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
      pin:
        wire: pin
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: sensitive.suspected
          because: 'its name or description suggests a secret; `sensitive: false` shows it'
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: mapping.attribute
          because: the mapping sets `required`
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: extension
          because: '`x-speakeasy-unknown-values` specifies it'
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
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
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: extension
          because: '`x-speakeasy-name-override` specifies it'
    read:
      method: GET
      path: /fields
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
    - rule: lock.entry
      because: '`extensions` is `6c5958d0`'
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
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`extensions` is `6c5958d0`'
skipped:
- subject: PUT /fields/{field}
  reason: no resource uses this PUT; the mapping can assign it to one
