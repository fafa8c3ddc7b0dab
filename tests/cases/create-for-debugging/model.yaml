name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
data_sources:
  acme_peer:
    lookup: one
    arguments:
      peer_id:
        wire: peerId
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
      online:
        wire: online
        kind: boolean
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
      peer_id:
        wire: peerId
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    read:
      method: GET
      path: /v1/peer/{peerId}
      path_parameters:
        peerId: peer_id
      body: by_method
      unwraps: /peer
    reasons:
    - rule: group.item
      because: '`/v1/peer/{peerId}` is one item of a collection'
    - rule: create.elsewhere
      because: '`POST /v1/debug/peer` scores 9: a path with the same noun (5), has the same response as the read (+2), named as a create (+2)'
    - rule: read.get_item
      because: '`GET /v1/peer/{peerId}` scores 10: GET on the item (10); runner-up `GET /v1/peer` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /v1/peer/{peerId}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /v1/peer` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`peer` is the last noun of its path'
  acme_peers:
    lookup:
      many: peers
    arguments: {}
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
      online:
        wire: online
        kind: boolean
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
      path: /v1/peer
      body: by_method
      unwraps: /peers
    reasons:
    - rule: data_source.list
      because: the collection can be listed
candidates:
  peer:
    at: /v1/peer
    doubts:
    - rule: create.elsewhere
      because: '`POST /v1/debug/peer` is not a POST on the item''s collection'
      confidence: medium
      alternatives:
      - 'create: POST /v1/debug/peer'
    - rule: create.debug
      because: '`POST /v1/debug/peer` is meant for debugging or tests'
      confidence: low
      alternatives:
      - 'create: POST /v1/debug/peer'
skipped:
- subject: /v1/peer/{peerId}
  reason: 'only a data source: confidence is low, because `POST /v1/debug/peer` is meant for debugging or tests; `peer: /v1/peer` under `resources` confirms it'
- subject: DELETE /v1/peer/{peerId}
  reason: '`peer` cannot be a resource: confidence is low, because `POST /v1/debug/peer` is meant for debugging or tests; `peer: /v1/peer` under `resources` confirms it'
- subject: POST /v1/debug/peer
  reason: '`peer` cannot be a resource: confidence is low, because `POST /v1/debug/peer` is meant for debugging or tests; `peer: /v1/peer` under `resources` confirms it'
