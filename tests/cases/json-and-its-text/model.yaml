name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_note:
    at: /notes
    attributes:
      body:
        wire: body
        kind: dynamic
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: json_text
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the schema allows any value
        - rule: equality.json_text
          because: requests accept any value, and responses return it as a string
        - rule: mapping.attribute
          because: the mapping sets `type`
      exact:
        wire: exact
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: json
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the schema allows any value
        - rule: equality.json_text
          because: requests accept any value, and responses return it as a string
        - rule: mapping.attribute
          because: the mapping sets `equal`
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
          because: it fills the path parameter `{noteId}`
      plan:
        wire: plan
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: subset
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the schema allows any value
        - rule: mapping.attribute
          because: the mapping sets `equal`
      shape:
        wire: shape
        kind: json
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: subset
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: mapping.attribute
          because: the mapping sets `equal`, `type`
      source:
        wire: source
        kind: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: subset
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: mapping.attribute
          because: the mapping sets `equal`
      title:
        wire: title
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: json_text
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.resets
          because: removing it lets the server choose the value again
        - rule: kind.json
          because: the schema allows any value
        - rule: equality.json_text
          because: requests accept any value, and responses return it as a string
        - rule: mapping.attribute
          because: the mapping sets `type`
      value:
        wire: value
        kind: json
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: json_text
        description: Whatever is to be remembered.
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: kind.json
          because: the schema allows any value
        - rule: equality.json_text
          because: requests accept any value, and responses return it as a string
    operations:
      create:
        method: POST
        path: /notes
        body: by_method
      read:
        method: GET
        path: /notes/{noteId}
        path_parameters:
          noteId: id
        body: by_method
      update:
        method: PUT
        path: /notes/{noteId}
        path_parameters:
          noteId: id
        body: by_method
      delete:
        method: DELETE
        path: /notes/{noteId}
        path_parameters:
          noteId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/notes/{noteId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /notes` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /notes/{noteId}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /notes/{noteId}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /notes/{noteId}` scores 8: PUT on the item with 7 of the create''s 7 fields (8)'
    - rule: delete.item
      because: '`DELETE /notes/{noteId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`note` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{noteId}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_note:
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
    attributes: garden_note
    read:
      method: GET
      path: /notes/{noteId}
      path_parameters:
        noteId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
