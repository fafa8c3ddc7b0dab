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
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
      tags:
        wire: tags
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.nullable
          because: requests may have it, and null stands for nothing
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
          because: the request that makes the object requires it
      weight:
        wire: weight
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
      because: '`POST /notes` scores 12: POST on the collection (10), returns what the read returns (+2)'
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
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /notes` tell which objects they are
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
      because: it reads what the resource reads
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
    read:
      method: GET
      path: /notes
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
