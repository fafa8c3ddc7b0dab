name: marina
registry: acme/marina
version: 0.1.0
title: Marina
endpoint:
  default: ''
  environment: MARINA_ENDPOINT
resources:
  marina_boat:
    at: /piers/{pierId}/boats
    description: A boat
    attributes:
      id:
        wire: id
        kind: integer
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
          because: it fills the path parameter `{boatId}`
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
      pier_id:
        wire: pierId
        kind: integer
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: parent.path_parameter
          because: it fills the path parameter `{pierId}`
    operations:
      create:
        method: POST
        path: /piers/{pierId}/boats
        path_parameters:
          pierId: pier_id
        body: by_method
      read:
        method: GET
        path: /piers/{pierId}/boats/{boatId}
        path_parameters:
          boatId: id
          pierId: pier_id
        body: by_method
      update:
        method: PUT
        path: /piers/{pierId}/boats/{boatId}
        path_parameters:
          boatId: id
          pierId: pier_id
        body: by_method
      delete:
        method: DELETE
        path: /boats/{boatId}
        path_parameters:
          boatId: id
        body: by_method
    import:
    - pier_id
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/piers/{pierId}/boats/{boatId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /piers/{pierId}/boats` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /piers/{pierId}/boats/{boatId}` scores 4: PUT on the item (8), described as an update (-4)'
    - rule: read.get_item
      because: '`GET /piers/{pierId}/boats/{boatId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /piers/{pierId}/boats/{boatId}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.elsewhere
      because: '`DELETE /boats/{boatId}` addresses the same objects without their parent'
    - rule: name.noun
      because: '`boat` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`pier_id` fills `{pierId}`'
    - rule: identity.path_parameter
      because: '`id` fills `{boatId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
  marina_pier:
    at: /piers
    attributes:
      id:
        wire: id
        kind: integer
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
          because: it fills the path parameter `{pierId}`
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
        path: /piers
        body: by_method
      read:
        method: GET
        path: /piers/{pierId}
        path_parameters:
          pierId: id
        body: by_method
      delete:
        method: DELETE
        path: /piers/{pierId}
        path_parameters:
          pierId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/piers/{pierId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /piers` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /piers/{pierId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /piers/{pierId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pier` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{pierId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  marina_all_boats:
    lookup:
      many: boats
    arguments: {}
    attributes:
      id:
        wire: id
        kind: integer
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
      pier_id:
        wire: pierId
        kind: integer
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
      path: /boats
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  marina_boat:
    description: A boat
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      pier_id:
        wire: pierId
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: marina_boat
    read:
      method: GET
      path: /piers/{pierId}/boats/{boatId}
      path_parameters:
        boatId: id
        pierId: pier_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
  marina_pier:
    lookup: one
    arguments:
      id:
        wire: id
        kind: integer
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: marina_pier
    read:
      method: GET
      path: /piers/{pierId}
      path_parameters:
        pierId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
references:
  marina_all_boats:
    pier_id:
      resource: marina_pier
      attribute: id
      evidence: name
  marina_boat:
    pier_id:
      resource: marina_pier
      attribute: id
      evidence: path
skipped:
- subject: /boats
  reason: 'only a plural data source: no operation creates it'
  deliberate: true
- subject: GET /boats/{boatId}
  reason: no data source reads it; add one under `data_sources`
- subject: PUT /boats/{boatId}
  reason: no resource uses this PUT; the mapping can assign it to one
