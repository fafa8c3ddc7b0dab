name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_shed:
    at: /sheds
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
    - rule: group.item
      because: '`/sheds/{name}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 10: POST on the collection (10)'
    - rule: read.get_item
      because: '`GET /sheds/{name}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /sheds/{name}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`name` fills `{name}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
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
