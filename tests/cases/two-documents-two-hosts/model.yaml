# note[G106]: two documents define the security scheme `key` differently
#   --> second.yaml:26:5
#    |
# 26 |     key: {type: apiKey, in: query, name: key}
#    |     ^^^ this one is renamed to `key_2`
#    |
#    = help: refer to it in the mapping as `scheme: key_2`
name: lampshop
registry: acme/lampshop
version: 0.1.0
title: Lamp Shop
endpoint:
  default: https://lamps.example/v1
  environment: LAMPSHOP_ENDPOINT
servers:
  parks_endpoint:
    default: https://parks.example/v9
    environment: LAMPSHOP_PARKS_ENDPOINT
authentication:
- scheme: bearer
  attribute: parks_token
  environment: LAMPSHOP_PARKS_TOKEN
- scheme: api_key
  attribute: key
  environment: LAMPSHOP_KEY
  location: header
  name: X-Key
- scheme: api_key
  attribute: key_2
  environment: LAMPSHOP_KEY_2
  location: query
  name: key
signing:
- - key
resources:
  lampshop_bench:
    at: /benches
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
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
    operations:
      create:
        method: POST
        path: /benches
        body: by_method
        server: parks_endpoint
        signing:
        - - parks_token
          - key_2
      read:
        method: GET
        path: /benches/{id}
        path_parameters:
          id: id
        body: by_method
        server: parks_endpoint
        anonymous: true
      update:
        method: PUT
        path: /benches/{id}
        path_parameters:
          id: id
        body: by_method
        server: parks_endpoint
        signing:
        - - parks_token
          - key_2
      delete:
        method: DELETE
        path: /benches/{id}
        path_parameters:
          id: id
        body: by_method
        server: parks_endpoint
        signing:
        - - parks_token
          - key_2
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/benches/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /benches` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /benches/{id}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /benches/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /benches/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /benches/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bench` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  lampshop_lamp:
    at: /lamps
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
        - rule: plan.stable_name
          because: servers set properties of this name only once
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
    operations:
      create:
        method: POST
        path: /lamps
        body: by_method
      read:
        method: GET
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PUT
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /lamps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/lamps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /lamps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /lamps/{id}` scores 8: PUT on the item (8)'
    - rule: read.get_item
      because: '`GET /lamps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /lamps/{id}` scores 8: PUT on the item with 2 of the create''s 2 fields (8)'
    - rule: delete.item
      because: '`DELETE /lamps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`lamp` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  lampshop_bench:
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
    attributes: lampshop_bench
    read:
      method: GET
      path: /benches/{id}
      path_parameters:
        id: id
      body: by_method
      server: parks_endpoint
      anonymous: true
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  lampshop_lamp:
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
    attributes: lampshop_lamp
    read:
      method: GET
      path: /lamps/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
