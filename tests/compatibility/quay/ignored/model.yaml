format_version: 4
gen_version: 0.1.8
mapping_version: 3
name: quay
registry: acme/quay
version: 0.1.0
title: Quay
endpoint:
  default: https://{zone}.sandbox.quay.invalid
  environment: QUAY_ENDPOINT
variables:
  zone:
    environment: QUAY_ZONE
    default: north
resources:
  quay_crate:
    at: /crates
    attributes:
      crane_id:
        wire: /crane/id
        sent_at: /crane/{}/id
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
        - rule: field.reference
          because: it refers to other objects by id
      href:
        wire: href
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
      path:
        wire: path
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{path}`
      seal:
        wire: seal
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - pattern: /^[a-z]+$/
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      self_link:
        wire: /_links/self/href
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
        - rule: field.kept
          because: it is read from `_links.self.href`
      x_api_key:
        wire: X-Api-Key
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        sensitive: true
        equality: exact
        reasons:
        - rule: parameter.required
          because: '`POST /crates` requires it'
    operations:
      create:
        method: POST
        path: /crates
        headers:
          X-Api-Key:
            attribute: x_api_key
        body: by_method
      read:
        method: GET
        path: /crates/{path+}
        path_parameters:
          path: path
        headers:
          X-Api-Key:
            attribute: x_api_key
        body: by_method
      delete:
        method: DELETE
        path: /crates/{path+}
        path_parameters:
          path: path
        headers:
          X-Api-Key:
            attribute: x_api_key
        body: by_method
    import:
    - path
    - x_api_key
    on_destroy: delete
    waiting:
      waits:
      - after:
        - delete
        sign: gone
      timeouts:
        create: 1200
        read: 1200
        delete: 1200
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/crates/{path}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /crates` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /crates/{path}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /crates/{path}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`crate` is the last noun of its path'
    - rule: attribute.omitted
      because: '`links` is left out: it is a collection of links; `links: {ignore: false}` keeps it'
    - rule: wait.gone
      because: the delete returns 202, so deletion is asynchronous
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`path` fills `{path}`'
data_sources:
  quay_crane:
    lookup: one
    arguments:
      id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        example:
          string: '1'
      x_api_key:
        wire: X-Api-Key
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        sensitive: true
        equality: exact
    attributes:
      id:
        wire: id
        kind: integer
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
      x_api_key:
        wire: X-Api-Key
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        sensitive: true
        equality: exact
    read:
      method: GET
      path: /cranes/{id}
      path_parameters:
        id: id
      headers:
        X-Api-Key:
          attribute: x_api_key
      body: by_method
    reasons:
    - rule: group.item
      because: '`/cranes/{id}` is one item of a collection'
    - rule: read.get_item
      because: '`GET /cranes/{id}` scores 10: GET on the item (10); runner-up `GET /cranes` scores 6: a search of the list (6)'
    - rule: list.collection
      because: '`GET /cranes` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`crane` is the last noun of its path'
  quay_cranes:
    lookup:
      many: cranes
    arguments:
      x_api_key:
        wire: X-Api-Key
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        sensitive: true
        equality: exact
    attributes:
      id:
        wire: id
        kind: integer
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
    read:
      method: GET
      path: /cranes
      headers:
        X-Api-Key:
          attribute: x_api_key
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
  quay_crate:
    lookup: one
    arguments:
      path:
        wire: path
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      x_api_key:
        wire: X-Api-Key
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        sensitive: true
        equality: exact
    attributes: quay_crate
    read:
      method: GET
      path: /crates/{path+}
      path_parameters:
        path: path
      headers:
        X-Api-Key:
          attribute: x_api_key
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: lock.entry
      because: '`attributes` is `e8b07316`'
skipped:
- subject: /cranes/{id}
  reason: 'only a data source: no operation creates it'
  deliberate: true
- subject: quay_crate
  reason: '`links` is left out: it is a collection of links; `links: {ignore: false}` keeps it'
  deliberate: true
