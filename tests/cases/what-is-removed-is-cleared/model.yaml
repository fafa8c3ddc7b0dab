name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_note:
    at: /notes
    attributes:
      colour:
        wire: colour
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: exact
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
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
          because: it fills the path parameter `{id}`
      tags:
        wire: tags
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: 'null'
        equality: unordered
        reasons:
        - rule: presence.nullable
          because: it is optional in requests, and null means unset
        - rule: collection.unordered
          because: servers often reorder collections of this name
      text:
        wire: text
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      weight:
        wire: weight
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
    operations:
      create:
        method: POST
        path: /notes
        body: by_method
      read:
        method: GET
        path: /notes/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /notes/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - text
      delete:
        method: DELETE
        path: /notes/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /notes
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/notes/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /notes` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /notes/{id}` scores 10: GET on the item (10); runner-up `GET /notes` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /notes/{id}` scores 9: PATCH on the item with 5 of the create''s 5 fields (9)'
    - rule: delete.item
      because: '`DELETE /notes/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /notes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`note` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /notes` contain the ids of their objects
data_sources:
  faults_note:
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
    attributes: faults_note
    read:
      method: GET
      path: /notes/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  faults_notes:
    lookup:
      many: notes
    arguments: {}
    attributes:
      colour:
        wire: colour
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
      tags:
        wire: tags
        kind:
          list: string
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
      text:
        wire: text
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
      weight:
        wire: weight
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
      path: /notes
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
