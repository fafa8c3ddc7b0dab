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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
        - rule: format.uri
          because: relative references and names of templates go by it too, so only whole URLs are compared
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
        - rule: format.byte
          because: tools put it on plain text too, so only bytes are compared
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
        - rule: format.date-time
          because: many servers also take times without a zone or with a space, so only instants are compared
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: no request takes it
        - rule: plan.never_updated
          because: nothing changes the object once it is there
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
        - rule: format.email
          because: servers write it in small letters, and that means the same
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
                      because: the request that makes the object requires it
                    - rule: replace.create_only
                      because: the request that makes the object takes it, and the one that changes it does not
                    - rule: format.ipv4
                      because: an address has a fixed grammar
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
                      because: its value says which form the object has
              presence: optional
              plan: as_configured
              replaces: true
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: replace.create_only
                because: the request that makes the object takes it, and the one that changes it does not
              - rule: kind.variant
                because: it is one of several forms that the object may have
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
                      because: requests may have it, and answers show what the server chose otherwise
                    - rule: replace.create_only
                      because: the request that makes the object takes it, and the one that changes it does not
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
                      because: its value says which form the object has
              presence: optional
              plan: as_configured
              replaces: true
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: replace.create_only
                because: the request that makes the object takes it, and the one that changes it does not
              - rule: kind.variant
                because: it is one of several forms that the object may have
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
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
      because: '`POST /orders` scores 14: POST on the collection (10), returns what the read returns (+2), named as a create (+2)'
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
      because: neither a status code nor a state calls for a wait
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
      because: it reads what the resource reads
