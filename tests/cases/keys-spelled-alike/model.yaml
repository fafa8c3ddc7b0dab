name: lampshop
registry: acme/lampshop
version: 0.1.0
title: Lamp Shop
endpoint:
  default: https://{parts_endpoint}.lamps.example/v1
  environment: LAMPSHOP_ENDPOINT
variables:
  parts_endpoint:
    environment: LAMPSHOP_PARTS_ENDPOINT
    default: a
servers:
  other_parts_endpoint:
    default: https://parts.example
    environment: LAMPSHOP_OTHER_PARTS_ENDPOINT
authentication:
- scheme: api_key
  attribute: a_key
  environment: LAMPSHOP_A_KEY
  location: header
  name: X-First
- scheme: api_key
  attribute: a_key_2
  environment: LAMPSHOP_A_KEY_2
  location: header
  name: X-Second
- scheme: api_key
  attribute: version_key
  environment: LAMPSHOP_VERSION_KEY
  location: header
  name: X-Third
- scheme: api_key
  attribute: api_key
  environment: LAMPSHOP_API_KEY
  location: header
  name: X-Fourth
- scheme: api_key
  attribute: api_key_2
  environment: LAMPSHOP_API_KEY_2
  location: query
  name: fifth
signing:
- - a_key
  - a_key_2
  - version_key
  - api_key
  - api_key_2
resources:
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
        server: other_parts_endpoint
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
