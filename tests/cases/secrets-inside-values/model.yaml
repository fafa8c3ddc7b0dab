# note[G304]: `gate.next` contains itself, so it is JSON text from there on
#   --> openapi.yaml:32:5
#    |
# 32 |     Gate:
#    |     ^^^^ this schema
#    |
#    = help: write it with jsonencode; nothing is lost
name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /beds
    attributes:
      additional_properties:
        wire: additional_properties
        kind:
          map: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        inline: true
        equality: exact
        description: Properties that have no attribute of their own.
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: sensitive.inside
          because: a secret is part of its value
        - rule: kind.additional
          because: the object may have more properties than it names
      codes:
        wire: codes
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: sensitive.inside
          because: a secret is part of its value
      gate:
        wire: gate
        kind:
          object:
            api_key:
              wire: apiKey
              kind: string
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              sensitive: true
              equality: exact
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
              - rule: sensitive.name
                because: secrets are called so
            next:
              wire: next
              kind: json
              presence: optional_computed
              plan: keeps_prior_value
              sent: always
              returned: always
              sensitive: true
              equality: json
              reasons:
              - rule: presence.optional_in_answer
                because: requests may have it, and answers show what the server chose otherwise
              - rule: sensitive.inside
                because: a secret is part of its value
              - rule: kind.json
                because: the schema contains itself
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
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
        - rule: plan.stable_name
          because: a server sets what is called so once
        - rule: identity.path_parameter
          because: '`{id}` of the path is filled from it'
      keeper:
        wire: keeper
        kind: json
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: json
        reasons:
        - rule: presence.answer_only
          because: no request takes it
        - rule: plan.volatile
          because: a change of the object may change it too
        - rule: kind.json
          because: the schema allows several shapes
      lock:
        wire: lock
        kind:
          scalar: text_or_number
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: sensitive.format
          because: the document calls it a password
      names:
        wire: names
        kind:
          list: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
      password:
        wire: password
        kind:
          object:
            text:
              wire: text
              kind: string
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              whole: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the value may have
            vault:
              wire: vault
              kind:
                object:
                  vault:
                    wire: vault
                    kind: string
                    presence: optional_computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.optional_in_answer
                      because: requests may have it, and answers show what the server chose otherwise
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another form may be given instead
              - rule: kind.variant
                because: it is one of several forms that the object may have
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: sensitive.name
          because: secrets are called so
      words:
        wire: words
        kind:
          map: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        sensitive: true
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: requests may have it, and answers show what the server chose otherwise
        - rule: sensitive.inside
          because: a secret is part of its value
    operations:
      create:
        method: POST
        path: /beds
        body: by_method
      read:
        method: GET
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      update:
        method: PATCH
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PATCH /beds/{id}` scores 9: PATCH on the item with 8 of the create''s 8 fields (9)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  garden_bed:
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
    attributes: garden_bed
    read:
      method: GET
      path: /beds/{id}
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
