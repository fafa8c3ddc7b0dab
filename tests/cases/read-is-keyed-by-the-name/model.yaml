name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
resources:
  acme_badge_rule:
    at: /_guard/badge_rule
    description: Create or update a badge rule
    attributes:
      badges:
        wire: badges
        kind:
          list: string
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
      enabled:
        wire: enabled
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        reset: server
        equality: exact
        handling:
          may_default_to_true: true
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: removal.flag
          because: removing it restores the server's default, or else false
        - rule: removal.may_default_to_true
          because: its name suggests that the server turns it on by default
      match:
        wire: match
        kind:
          map: json
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: kind.json
          because: the object has no named properties
      name:
        wire: name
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
          because: it fills the path parameter `{name}`
    operations:
      create:
        method: PUT
        path: /_guard/badge_rule/{name}
        path_parameters:
          name: name
        body: by_method
        unwraps: /badge_rule
      read:
        method: GET
        path: /_guard/badge_rule/{name}
        path_parameters:
          name: name
        body: by_method
        unwraps: /{name}
      update:
        method: PUT
        path: /_guard/badge_rule/{name}
        path_parameters:
          name: name
        body: by_method
        unwraps: /badge_rule
      delete:
        method: DELETE
        path: /_guard/badge_rule/{name}
        path_parameters:
          name: name
        body: by_method
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/_guard/badge_rule/{name}` is one item of a collection'
    - rule: create.put_item
      because: '`PUT /_guard/badge_rule/{name}` scores 8: PUT on the item (8); runner-up `POST /_guard/badge_rule/{name}` scores 7: POST on the item (7)'
    - rule: read.get_item
      because: '`GET /_guard/badge_rule/{name}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /_guard/badge_rule/{name}` scores 8: PUT on the item with 3 of the create''s 3 fields (8); runner-up `POST /_guard/badge_rule/{name}` scores 6: POST on the item with 3 of the create''s 3 fields (6)'
    - rule: delete.item
      because: '`DELETE /_guard/badge_rule/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`badge_rule` is the last noun of its path'
    - rule: operations.paired
      because: '{"create":{"call":"PUT /_guard/badge_rule/{name}"},"read":{"call":"GET /_guard/badge_rule/{name}","unwrap":"/{name}"}}'
    - rule: create.unwrap
      because: the response is an envelope around `/badge_rule`
    - rule: read.unwrap
      because: the response is an envelope around `/{name}`
    - rule: update.unwrap
      because: the response is an envelope around `/badge_rule`
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: page.borrowed
      because: its description is the title of an operation
data_sources:
  acme_badge_rule:
    description: Create or update a badge rule
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: acme_badge_rule
    read:
      method: GET
      path: /_guard/badge_rule/{name}
      path_parameters:
        name: name
      body: by_method
      unwraps: /{name}
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: page.borrowed
      because: its description is the title of an operation
skipped:
- subject: POST /_guard/badge_rule/{name}
  reason: it may create an object, but no read or delete of it was found
