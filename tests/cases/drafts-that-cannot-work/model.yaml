name: yard
registry: acme/yard
version: 0.1.0
title: Yard
endpoint:
  default: ''
  environment: YARD_ENDPOINT
resources:
  yard_glaze:
    at: /glazes
    description: A glaze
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
        path: /glazes
        body: by_method
      read:
        method: GET
        path: /glazes/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /glazes/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/glazes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /glazes` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /glazes/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /glazes/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`glaze` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
  yard_hook:
    at: /hooks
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
        path: /hooks
        body: by_method
      read:
        method: GET
        path: /hooks/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /hooks/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/hooks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /hooks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /hooks/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /hooks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`hook` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_kiln:
    at: /kiln
    description: A kiln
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
          because: it fills the path parameter `{kiln_id}`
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
      site_id:
        wire: site_id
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
          because: it fills the create's path parameter `{site_id}`
    operations:
      create:
        method: POST
        path: /sites/{site_id}/kiln
        path_parameters:
          site_id: site_id
        body: by_method
      read:
        method: GET
        path: /kiln/{kiln_id}
        path_parameters:
          kiln_id: id
        body: by_method
      update:
        method: PUT
        path: /kiln/{kiln_id}
        path_parameters:
          kiln_id: id
        body: by_method
      delete:
        method: DELETE
        path: /kiln/{kiln_id}
        path_parameters:
          kiln_id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/kiln/{kiln_id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /kiln/{kiln_id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /kiln/{kiln_id}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /kiln/{kiln_id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`kiln` is the last noun of its path'
    - rule: create.elsewhere
      because: '`POST /sites/{site_id}/kiln` makes the object, which `PUT /kiln/{kiln_id}` only edits'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{kiln_id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
  yard_shop_hook:
    at: /shops/{shop_id}/hooks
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
      shop_id:
        wire: shop_id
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
          because: it fills the path parameter `{shop_id}`
    operations:
      create:
        method: POST
        path: /shops/{shop_id}/hooks
        path_parameters:
          shop_id: shop_id
        body: by_method
      read:
        method: GET
        path: /shops/{shop_id}/hooks/{id}
        path_parameters:
          id: id
          shop_id: shop_id
        body: by_method
      delete:
        method: DELETE
        path: /shops/{shop_id}/hooks/{id}
        path_parameters:
          id: id
          shop_id: shop_id
        body: by_method
    import:
    - shop_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/shops/{shop_id}/hooks/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /shops/{shop_id}/hooks` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /shops/{shop_id}/hooks/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /shops/{shop_id}/hooks/{id}` scores 10: DELETE on the item (10)'
    - rule: name.parent
      because: '`shop_hook` begins with its parent, because the noun alone is too generic'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`shop_id` fills `{shop_id}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  yard_till:
    at: /tills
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
      shop_id:
        wire: shop_id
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
        path: /tills
        body: by_method
      read:
        method: GET
        path: /tills/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /tills/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/tills/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /tills` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /tills/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /tills/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`till` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  yard_glaze:
    description: A glaze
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
    attributes: yard_glaze
    read:
      method: GET
      path: /glazes/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
  yard_hook:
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
    attributes: yard_hook
    read:
      method: GET
      path: /hooks/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_kiln:
    description: A kiln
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
    attributes: yard_kiln
    read:
      method: GET
      path: /kiln/{kiln_id}
      path_parameters:
        kiln_id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
  yard_permit:
    lookup: one
    arguments:
      sid:
        wire: sid
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
      phone:
        wire: phone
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
      sid:
        wire: sid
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
      path: /permits/{sid}
      path_parameters:
        sid: sid
      body: by_method
    reasons:
    - rule: group.item
      because: '`/permits/{sid}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /permits` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /permits/{sid}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /permits/{sid}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`permit` is the last noun of its path'
  yard_shop_hook:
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
      shop_id:
        wire: shop_id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: yard_shop_hook
    read:
      method: GET
      path: /shops/{shop_id}/hooks/{id}
      path_parameters:
        id: id
        shop_id: shop_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  yard_tape:
    lookup: one
    arguments:
      sid:
        wire: sid
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes:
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
      sid:
        wire: sid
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
      path: /tapes/{sid}
      path_parameters:
        sid: sid
      body: by_method
    reasons:
    - rule: group.item
      because: '`/tapes/{sid}` is one item of a collection'
    - rule: create.post_item
      because: '`POST /tapes/{sid}` scores 5: POST on the item (7), described as an update (-4), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /tapes/{sid}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`POST /tapes/{sid}` scores 6: POST on the item with 1 of the create''s 1 fields (6)'
    - rule: delete.item
      because: '`DELETE /tapes/{sid}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`tape` is the last noun of its path'
  yard_till:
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
    attributes: yard_till
    read:
      method: GET
      path: /tills/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
candidates:
  coating:
    at: /coatings
    doubts:
    - rule: create.second_path
      because: '`/coatings/{id}` is a second path to the objects of `/glazes/{id}`'
      confidence: low
      alternatives:
      - 'create: POST /coatings'
  permit:
    at: /permits
    doubts:
    - rule: create.untracked
      because: '`GET /permits/{sid}` needs `sid`, but it cannot be configured and the response of `POST /permits` does not have it, so a new object may be orphaned'
      confidence: low
      alternatives:
      - 'create: POST /permits'
    confirmed_by: unknown
  shop_till:
    at: /shops/{shop_id}/tills
    doubts:
    - rule: create.second_path
      because: '`/shops/{shop_id}/tills/{id}` is a second path to the objects of `/tills/{id}`'
      confidence: low
      alternatives:
      - 'create: POST /shops/{shop_id}/tills'
  tape:
    at: /tapes
    doubts:
    - rule: create.unworkable
      because: the create `POST /tapes/{sid}` is described as an update, so it makes no object, and a destroy would delete one that Terraform did not make
      confidence: low
      alternatives:
      - 'create: POST /tapes/{sid}'
skipped:
- subject: /coatings/{id}
  reason: 'no resource: confidence is low, because `/coatings/{id}` is a second path to the objects of `/glazes/{id}`; `coating: /coatings` under `resources` confirms it'
- subject: /permits/{sid}
  reason: 'only a data source: confidence is low, because `GET /permits/{sid}` needs `sid`, but it cannot be configured and the response of `POST /permits` does not have it, so a new object may be orphaned; `gen explain permit` shows what the mapping needs'
- subject: /shops/{shop_id}/tills/{id}
  reason: 'no resource: confidence is low, because `/shops/{shop_id}/tills/{id}` is a second path to the objects of `/tills/{id}`; `shop_till: /shops/{shop_id}/tills` under `resources` confirms it'
- subject: /tapes/{sid}
  reason: 'only a data source: confidence is low, because the create `POST /tapes/{sid}` is described as an update, so it makes no object, and a destroy would delete one that Terraform did not make; `tape: /tapes` under `resources` confirms it'
- subject: DELETE /coatings/{id}
  reason: '`coating` cannot be a resource: confidence is low, because `/coatings/{id}` is a second path to the objects of `/glazes/{id}`; `coating: /coatings` under `resources` confirms it'
- subject: DELETE /permits/{sid}
  reason: '`permit` cannot be a resource: confidence is low, because `GET /permits/{sid}` needs `sid`, but it cannot be configured and the response of `POST /permits` does not have it, so a new object may be orphaned; `gen explain permit` shows what the mapping needs'
- subject: DELETE /shops/{shop_id}/tills/{id}
  reason: '`shop_till` cannot be a resource: confidence is low, because `/shops/{shop_id}/tills/{id}` is a second path to the objects of `/tills/{id}`; `shop_till: /shops/{shop_id}/tills` under `resources` confirms it'
- subject: DELETE /tapes/{sid}
  reason: '`tape` cannot be a resource: confidence is low, because the create `POST /tapes/{sid}` is described as an update, so it makes no object, and a destroy would delete one that Terraform did not make; `tape: /tapes` under `resources` confirms it'
- subject: GET /coatings/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: GET /shops/{shop_id}/tills/{id}
  reason: no data source reads it; add one under `data_sources`
  deliberate: true
- subject: POST /coatings
  reason: '`coating` cannot be a resource: confidence is low, because `/coatings/{id}` is a second path to the objects of `/glazes/{id}`; `coating: /coatings` under `resources` confirms it'
- subject: POST /permits
  reason: '`permit` cannot be a resource: confidence is low, because `GET /permits/{sid}` needs `sid`, but it cannot be configured and the response of `POST /permits` does not have it, so a new object may be orphaned; `gen explain permit` shows what the mapping needs'
- subject: POST /shops/{shop_id}/tills
  reason: '`shop_till` cannot be a resource: confidence is low, because `/shops/{shop_id}/tills/{id}` is a second path to the objects of `/tills/{id}`; `shop_till: /shops/{shop_id}/tills` under `resources` confirms it'
- subject: POST /tapes/{sid}
  reason: '`tape` cannot be a resource: confidence is low, because the create `POST /tapes/{sid}` is described as an update, so it makes no object, and a destroy would delete one that Terraform did not make; `tape: /tapes` under `resources` confirms it'
