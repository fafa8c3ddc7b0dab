name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_shed:
    attributes:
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
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
        - rule: identity.path_parameter
          because: '`{name}` of the path is filled from it'
        - rule: identity.only_configured
          because: nothing would tell which object was made without it
      size:
        wire: size
        kind: integer
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
    operations:
      create:
        method: POST
        path: /sheds
        body: by_method
      read:
        method: GET
        path: /sheds/{name}
        path_parameters:
          name: name
        body: by_method
      delete:
        method: DELETE
        path: /sheds/{name}
        path_parameters:
          name: name
        body: by_method
    import:
    - name
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: create.post_collection
      because: a POST on the collection makes one
data_sources:
  garden_shed:
    lookup: one
    arguments:
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{name}
      path_parameters:
        name: name
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
