name: faults
registry: acme/faults
version: 0.1.0
title: Faults
endpoint:
  default: ''
  environment: FAULTS_ENDPOINT
resources:
  faults_locker:
    at: /lockers
    attributes:
      holder:
        wire: holder
        kind:
          object:
            mail:
              wire: mail
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
            phone:
              wire: phone
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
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
      lock:
        wire: lock
        kind:
          object:
            by:
              wire: by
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
            held:
              wire: held
              kind: boolean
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
          because: the request that makes the object requires it
    operations:
      create:
        method: POST
        path: /lockers
        body: by_method
      read:
        method: GET
        path: /lockers/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /lockers/{id}
        path_parameters:
          id: id
        body: by_method
        always:
        - name
      delete:
        method: DELETE
        path: /lockers/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /lockers
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lockers/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lockers` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /lockers/{id}` scores 10: GET on the item (10); runner-up `GET /lockers` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /lockers/{id}` scores 9: PATCH on the item with 4 of the create''s 4 fields (9)'
    - rule: delete.item
      because: '`DELETE /lockers/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /lockers` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`locker` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
    - rule: pagination.none
      because: the list shows no known way to a next page
    - rule: list.resource
      because: the elements of `GET /lockers` tell which objects they are
data_sources:
  faults_locker:
    lookup: one
    arguments:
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
    attributes: faults_locker
    read:
      method: GET
      path: /lockers/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /lockers
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
    - rule: data_source.search.name
      because: '`GET /lockers` shows the `name` of all objects'
  faults_lockers:
    lookup:
      many: lockers
    arguments: {}
    attributes:
      holder:
        wire: holder
        kind:
          object:
            mail:
              wire: mail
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
                because: no request takes it
              - rule: plan.never_updated
                because: nothing changes the object once it is there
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
      lock:
        wire: lock
        kind:
          object:
            by:
              wire: by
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
            held:
              wire: held
              kind: boolean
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
    read:
      method: GET
      path: /lockers
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
