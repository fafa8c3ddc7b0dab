name: sample
registry: acme/sample
version: 0.1.0
title: Sample
endpoint:
  default: https://api.example.com
  environment: SAMPLE_ENDPOINT
resources:
  sample_order:
    at: /orders
    attributes:
      address:
        wire: address
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality:
          form: url
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: format.uri
          because: the format is also used for relative references and template names, so only absolute URLs are normalized
      amount:
        wire: amount
        kind: number
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - greater_than: '0'
        - less_than: '1'
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      colour:
        wire: colour
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - pattern: ^#[0-9a-f]{6}$
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      country:
        wire: country
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - pattern: ^[A-Z]{3}$
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      digest:
        wire: digest
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality:
          form: base64
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: format.byte
          because: the format is also used for plain text, so values are only compared as bytes
      due:
        wire: due
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality:
          form: timestamp
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: format.date-time
          because: many servers also accept times without a zone or with a space, so values are only compared as instants
      fee:
        wire: fee
        kind: number
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - at_least: '2.3'
        - multiple_of: '0.5'
        reasons:
        - rule: presence.required
          because: the create request requires it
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
      impossible:
        wire: impossible
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - length_at_least: 2
        - pattern: ^x$
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      labels:
        wire: labels
        kind:
          map: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - size_at_least: 1
        - keys:
            pattern: ^[A-Z]{6}$
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      mail:
        wire: mail
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: case_insensitive
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: format.email
          because: servers convert it to lower case, so case is ignored
      net:
        wire: net
        kind:
          object:
            fixed:
              wire: fixed
              kind:
                object:
                  ip:
                    wire: ip
                    kind: string
                    presence: required
                    plan: as_configured
                    replaces: true
                    sent: always
                    returned: always
                    equality:
                      form: ipv4
                    validators:
                    - form: ipv4
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                    - rule: replace.create_only
                      because: the create request accepts it, and the update request does not
                    - rule: format.ipv4
                      because: an IP address has a fixed syntax
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: fixed
                    reasons:
                    - rule: presence.tells_apart
                      because: its value selects the object's variant
              presence: optional
              plan: as_configured
              replaces: true
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: replace.create_only
                because: the create request accepts it, and the update request does not
              - rule: kind.variant
                because: it is one of the object's variants
            leased:
              wire: leased
              kind:
                object:
                  hours:
                    wire: hours
                    kind: integer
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
                  kind:
                    wire: kind
                    kind: string
                    presence: constant
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    default:
                      string: leased
                    reasons:
                    - rule: presence.tells_apart
                      because: its value selects the object's variant
              presence: optional
              plan: as_configured
              replaces: true
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: replace.create_only
                because: the create request accepts it, and the update request does not
              - rule: kind.variant
                because: it is one of the object's variants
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
      region:
        wire: region
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - pattern: ^(?!xx)[A-Z]{2}-[0-9](?<!9)$
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
      tags:
        wire: tags
        kind:
          set: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        validators:
        - size_at_least: 2
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: collection.set
          because: the document forbids duplicates
    operations:
      create:
        method: POST
        path: /orders
        body: by_method
      read:
        method: GET
        path: /orders/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /orders/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/orders/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /orders` scores 14: POST on the collection (10), has the same response as the read (+2), named as a create (+2)'
    - rule: read.get_item
      because: '`GET /orders/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /orders/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`order` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  sample_order:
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
    attributes: sample_order
    read:
      method: GET
      path: /orders/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
