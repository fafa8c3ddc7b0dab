name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_locker:
    at: /lockers
    attributes:
      created_at:
        wire: createdAt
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{lockerId}`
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
      secret_notes:
        wire: secretNotes
        kind:
          list:
            object:
              content:
                wire: content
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
    operations:
      create:
        method: POST
        path: /lockers
        body: by_method
      read:
        method: GET
        path: /lockers/{lockerId}
        path_parameters:
          lockerId: id
        body: by_method
      delete:
        method: DELETE
        path: /lockers/{lockerId}
        path_parameters:
          lockerId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lockers/{lockerId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lockers` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /lockers/{lockerId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /lockers/{lockerId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`locker` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{lockerId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  acme_secret_note:
    at: /lockers/{lockerId}/secret-notes
    description: Add or update a secret note
    attributes:
      content:
        wire: content
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: sensitive.context
          because: it is the `content` of `secret`
      locker_id:
        wire: lockerId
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
          because: it fills the path parameter `{lockerId}`
      name:
        wire: name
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
      note_name:
        wire: noteName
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{noteName}`
    operations:
      create:
        method: PUT
        path: /lockers/{lockerId}/secret-notes/{noteName}
        path_parameters:
          lockerId: locker_id
          noteName: note_name
        body: by_method
      read:
        method: GET
        path: /lockers/{lockerId}/secret-notes/{noteName}
        path_parameters:
          lockerId: locker_id
          noteName: note_name
        body: by_method
      update:
        method: PUT
        path: /lockers/{lockerId}/secret-notes/{noteName}
        path_parameters:
          lockerId: locker_id
          noteName: note_name
        body: by_method
      delete:
        method: DELETE
        path: /lockers/{lockerId}/secret-notes/{noteName}
        path_parameters:
          lockerId: locker_id
          noteName: note_name
        body: by_method
    import:
    - locker_id
    - note_name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lockers/{lockerId}/secret-notes/{noteName}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /lockers/{lockerId}/secret-notes/{noteName}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /lockers/{lockerId}/secret-notes/{noteName}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lockers/{lockerId}/secret-notes/{noteName}` scores 8: PUT on the item with 1 of the create''s 1 fields (8)'
    - rule: delete.item
      because: '`DELETE /lockers/{lockerId}/secret-notes/{noteName}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`secret_note` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`locker_id` fills `{lockerId}`'
    - rule: identity.path_parameter
      because: '`note_name` fills `{noteName}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_locker:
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
    attributes: acme_locker
    read:
      method: GET
      path: /lockers/{lockerId}
      path_parameters:
        lockerId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_secret_note:
    description: Add or update a secret note
    lookup: one
    arguments:
      locker_id:
        wire: lockerId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      note_name:
        wire: noteName
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: acme_secret_note
    read:
      method: GET
      path: /lockers/{lockerId}/secret-notes/{noteName}
      path_parameters:
        lockerId: locker_id
        noteName: note_name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
references:
  acme_secret_note:
    locker_id:
      resource: acme_locker
      attribute: id
      evidence: path
