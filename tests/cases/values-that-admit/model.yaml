name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_deploy_key:
    at: /deploy_keys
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
      key:
        wire: key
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
      title:
        wire: title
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
    operations:
      create:
        method: POST
        path: /deploy_keys
        body: by_method
      read:
        method: GET
        path: /deploy_keys/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /deploy_keys/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /deploy_keys
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/deploy_keys/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /deploy_keys` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /deploy_keys/{id}` scores 10: GET on the item (10); runner-up `GET /deploy_keys` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /deploy_keys/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /deploy_keys` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`deploy_key` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /deploy_keys` contain the ids of their objects
  acme_invitation:
    at: /invitations
    attributes:
      email:
        wire: email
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
      url:
        wire: url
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
          because: 'whoever has it can join or log in; `sensitive: false` shows it'
    operations:
      create:
        method: POST
        path: /invitations
        body: by_method
      read:
        method: GET
        path: /invitations/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /invitations/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /invitations
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/invitations/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /invitations` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /invitations/{id}` scores 10: GET on the item (10); runner-up `GET /invitations` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /invitations/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /invitations` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`invitation` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /invitations` contain the ids of their objects
  acme_pre_auth_key:
    at: /pre_auth_keys
    attributes:
      country_code:
        wire: country_code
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
      enrollment_code:
        wire: enrollment_code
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
          because: 'whoever has it can join or log in; `sensitive: false` shows it'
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
      key:
        wire: key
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
        - rule: sensitive.context
          because: it is the `key` of `pre_auth_key`
      otpauth_uri:
        wire: otpauth_uri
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
          because: 'whoever has it can join or log in; `sensitive: false` shows it'
      service_account_json:
        wire: service_account_json
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: sensitive.suspected
          because: 'its name is that of a file of credentials; `sensitive: false` shows it'
      setup_url:
        wire: setup_url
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
    operations:
      create:
        method: POST
        path: /pre_auth_keys
        body: by_method
      read:
        method: GET
        path: /pre_auth_keys/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /pre_auth_keys/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /pre_auth_keys
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pre_auth_keys/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pre_auth_keys` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pre_auth_keys/{id}` scores 10: GET on the item (10); runner-up `GET /pre_auth_keys` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /pre_auth_keys/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /pre_auth_keys` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`pre_auth_key` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /pre_auth_keys` contain the ids of their objects
data_sources:
  acme_deploy_key:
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
          - title
      title:
        wire: title
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: acme_deploy_key
    read:
      method: GET
      path: /deploy_keys/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /deploy_keys
        body: by_method
      by:
      - title
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /deploy_keys` returns the `title` of all objects'
  acme_deploy_keys:
    lookup:
      many: deploy_keys
    arguments: {}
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
      key:
        wire: key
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
      title:
        wire: title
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
      path: /deploy_keys
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  acme_invitation:
    lookup: one
    arguments:
      email:
        wire: email
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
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
          - email
    attributes: acme_invitation
    read:
      method: GET
      path: /invitations/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /invitations
        body: by_method
      by:
      - email
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /invitations` returns the `email` of all objects'
  acme_invitations:
    lookup:
      many: invitations
    arguments: {}
    attributes:
      email:
        wire: email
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
      url:
        wire: url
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
          because: 'whoever has it can join or log in; `sensitive: false` shows it'
    read:
      method: GET
      path: /invitations
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  acme_pre_auth_key:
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
    attributes: acme_pre_auth_key
    read:
      method: GET
      path: /pre_auth_keys/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  acme_pre_auth_keys:
    lookup:
      many: pre_auth_keys
    arguments: {}
    attributes:
      country_code:
        wire: country_code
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
      enrollment_code:
        wire: enrollment_code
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
          because: 'whoever has it can join or log in; `sensitive: false` shows it'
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
      key:
        wire: key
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
      otpauth_uri:
        wire: otpauth_uri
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
          because: 'whoever has it can join or log in; `sensitive: false` shows it'
      service_account_json:
        wire: service_account_json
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
          because: 'its name is that of a file of credentials; `sensitive: false` shows it'
      setup_url:
        wire: setup_url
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
      path: /pre_auth_keys
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
