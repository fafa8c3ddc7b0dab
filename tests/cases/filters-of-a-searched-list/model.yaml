name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_crew_member:
    at: /crews/{id}/members
    description: Add a user to a crew
    attributes:
      crew_id:
        wire: id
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
          because: it fills the path parameter `{id}`
      user_id:
        wire: userId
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
          because: it fills the path parameter `{userId}`
    operations:
      create:
        method: PUT
        path: /crews/{id}/members/{userId}
        path_parameters:
          id: crew_id
          userId: user_id
        body: by_method
      read:
        method: GET
        path: /crews/{id}/members
        path_parameters:
          id: crew_id
        query:
          filters:
            constant: ''
        body: by_method
        unwraps: /results
        among:
          id: user_id
      delete:
        method: DELETE
        path: /crews/{id}/members/{userId}
        path_parameters:
          id: crew_id
          userId: user_id
        body: by_method
    import:
    - crew_id
    - user_id
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /crews/{id}/members` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /crews/{id}/members"}'
    reasons:
    - rule: group.item
      because: '`/crews/{id}/members/{userId}` is one item of a collection'
    - rule: create.association
      because: '`PUT /crews/{id}/members/{userId}` scores 4: a request without a body that a DELETE reverses (4)'
    - rule: delete.item
      because: '`DELETE /crews/{id}/members/{userId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /crews/{id}/members` scores 10: GET on the collection (10)'
    - rule: name.association
      because: '`crew_member` names both sides of an association and creates neither'
    - rule: read.list
      because: no operation reads a single association, but a list returns all of them
    - rule: update.none
      because: no operation is used to update it
    - rule: read.unwrap
      because: the response is an envelope around `/results`
    - rule: parent.path_parameter
      because: '`crew_id` fills `{id}`'
    - rule: identity.path_parameter
      because: '`user_id` fills `{userId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_crew_members:
    description: Search the users of a crew
    lookup:
      many: members
    arguments:
      filters:
        wire: filters
        kind:
          list:
            object:
              field:
                wire: field
                kind: string
                presence: optional
                plan: as_configured
                sent: always
                returned: never
                equality: exact
                reasons:
                - rule: presence.request_only
                  because: it is optional in requests and never returned
              value:
                wire: value
                kind: string
                presence: optional
                plan: as_configured
                sent: always
                returned: never
                equality: exact
                reasons:
                - rule: presence.request_only
                  because: it is optional in requests and never returned
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: required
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
      username:
        wire: username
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
      path: /crews/{id}/members
      path_parameters:
        id: id
      query:
        filters:
          styled:
            attribute: filters
            style: commas
      body: by_method
      unwraps: /results
    reasons:
    - rule: data_source.list
      because: the collection can be listed
