name: acme
registry: acme/acme
version: 0.1.0
title: Acme
endpoint:
  default: ''
  environment: ACME_ENDPOINT
authentication:
- scheme: api_key
  attribute: api_key
  environment: ACME_API_KEY
  location: header
  name: Authorization
extensions:
  formats:
    api_key: Write it as `Token <key>`.
resources:
  acme_group:
    at: /organizations/{organization_id_or_slug}/days/{day}/groups
    attributes:
      day:
        wire: day
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        example:
          string: 2024-05-01
        reasons:
        - rule: attribute.path_parameter
          because: it is a path parameter and appears in no body
        - rule: parent.path_parameter
          because: it fills the path parameter `{day}`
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
      level:
        wire: /profile/level
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: low
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.wrapper
          because: '`profile` only wraps the arguments'
        - rule: sent.repeated
          because: an update may replace the whole wrapper
      limit:
        wire: /profile/limit
        kind:
          object:
            days:
              wire: days
              kind:
                object:
                  days:
                    wire: days
                    kind: integer
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
            hours:
              wire: hours
              kind:
                object:
                  days:
                    wire: days
                    kind: integer
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
                  hours:
                    wire: hours
                    kind: integer
                    presence: required
                    plan: as_configured
                    sent: always
                    returned: always
                    equality: exact
                    reasons:
                    - rule: presence.required
                      because: the create request requires it
              presence: optional
              plan: as_configured
              sent: always
              returned: always
              inline: true
              equality: exact
              reasons:
              - rule: presence.form
                because: another variant may be set instead
              - rule: kind.variant
                because: it is one of the object's variants
        presence: optional
        plan: as_configured
        sent: always
        returned: always
        reset: empty
        equality: exact
        reasons:
        - rule: removal.clears
          because: it is empty unless it is configured, so removing it clears it
        - rule: field.wrapper
          because: '`profile` only wraps the arguments'
        - rule: sent.repeated
          because: an update may replace the whole wrapper
        - rule: request.needs
          because: the update's body requires it
      name:
        wire: /profile/name
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.wrapper
          because: '`profile` only wraps the arguments'
        - rule: sent.repeated
          because: an update may replace the whole wrapper
      opens:
        wire: /profile/opens
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        example:
          string: 12:00:00Z
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: page.format
          because: it has the format `time`, as `12:00:00Z` does
        - rule: field.wrapper
          because: '`profile` only wraps the arguments'
        - rule: sent.repeated
          because: an update may replace the whole wrapper
      organization:
        wire: organization_id_or_slug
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
        - rule: parent.path_parameter
          because: it fills the path parameter `{organization_id_or_slug}`
      organization_id:
        wire: /organization/id
        kind: string
        presence: computed
        plan: changes_on_update
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.volatile
          because: an update of the object may change it
        - rule: field.kept
          because: it is read from `organization.id`
    operations:
      create:
        method: POST
        path: /organizations/{organization_id_or_slug}/days/{day}/groups
        path_parameters:
          day: day
          organization_id_or_slug: organization
        body: by_method
      read:
        method: GET
        path: /organizations/{organization_id_or_slug}/days/{day}/groups/{id}
        path_parameters:
          day: day
          id: id
          organization_id_or_slug: organization
        body: by_method
      update:
        method: PATCH
        path: /organizations/{organization_id_or_slug}/days/{day}/groups/{id}
        path_parameters:
          day: day
          id: id
          organization_id_or_slug: organization
        body: by_method
        always:
        - level
        - limit
        - name
        - opens
      delete:
        method: DELETE
        path: /organizations/{organization_id_or_slug}/days/{day}/groups/{id}
        path_parameters:
          day: day
          id: id
          organization_id_or_slug: organization
        body: by_method
      list:
        method: GET
        path: /organizations/{organization_id_or_slug}/days/{day}/groups
        path_parameters:
          day: day
          organization_id_or_slug: organization
        body: by_method
    import:
    - organization
    - day
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/organizations/{organization_id_or_slug}/days/{day}/groups/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /organizations/{organization_id_or_slug}/days/{day}/groups` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /organizations/{organization_id_or_slug}/days/{day}/groups/{id}` scores 10: GET on the item (10); runner-up `GET /organizations/{organization_id_or_slug}/days/{day}/groups` scores 6: a search of the list (6)'
    - rule: update.covers_create
      because: '`PATCH /organizations/{organization_id_or_slug}/days/{day}/groups/{id}` scores 9: PATCH on the item with 3 of the create''s 3 fields (9)'
    - rule: delete.item
      because: '`DELETE /organizations/{organization_id_or_slug}/days/{day}/groups/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /organizations/{organization_id_or_slug}/days/{day}/groups` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`group` is the last noun of its path'
    - rule: attribute.omitted
      because: '`organization_details` is left out: it is a copy of another object; `organization_details: {ignore: false}` keeps it'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`organization` fills `{organization_id_or_slug}`'
    - rule: parent.path_parameter
      because: '`day` fills `{day}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /organizations/{organization_id_or_slug}/days/{day}/groups` contain the ids of their objects
data_sources:
  acme_group:
    lookup: one
    arguments:
      day:
        wire: day
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
      id:
        wire: id
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
        validators:
        - exactly_one_of:
          - name
      name:
        wire: /profile/name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
      organization:
        wire: organization_id_or_slug
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: acme_group
    read:
      method: GET
      path: /organizations/{organization_id_or_slug}/days/{day}/groups/{id}
      path_parameters:
        day: day
        id: id
        organization_id_or_slug: organization
      body: by_method
    search:
      list:
        method: GET
        path: /organizations/{organization_id_or_slug}/days/{day}/groups
        path_parameters:
          day: day
          organization_id_or_slug: organization
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /organizations/{organization_id_or_slug}/days/{day}/groups` returns the `name` of all objects'
  acme_groups:
    lookup:
      many: groups
    arguments:
      day:
        wire: day
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        example:
          string: 2024-05-01
      organization:
        wire: organization_id_or_slug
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
      organization:
        wire: organization
        kind:
          object:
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
            slug:
              wire: slug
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
      profile:
        wire: profile
        kind:
          object:
            level:
              wire: level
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
            limit:
              wire: limit
              kind:
                object:
                  days:
                    wire: days
                    kind:
                      object:
                        days:
                          wire: days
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
                    presence: computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    inline: true
                    equality: exact
                    reasons:
                    - rule: presence.answer_only
                      because: no request accepts it
                    - rule: plan.never_updated
                      because: the object is never updated
                    - rule: kind.variant
                      because: it is one of the object's variants
                  hours:
                    wire: hours
                    kind:
                      object:
                        days:
                          wire: days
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
                        hours:
                          wire: hours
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
                    presence: computed
                    plan: keeps_prior_value
                    sent: always
                    returned: always
                    inline: true
                    equality: exact
                    reasons:
                    - rule: presence.answer_only
                      because: no request accepts it
                    - rule: plan.never_updated
                      because: the object is never updated
                    - rule: kind.variant
                      because: it is one of the object's variants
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
            opens:
              wire: opens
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
      path: /organizations/{organization_id_or_slug}/days/{day}/groups
      path_parameters:
        day: day
        organization_id_or_slug: organization
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
skipped:
- subject: acme_group
  reason: '`organization_details` is left out: it is a copy of another object; `organization_details: {ignore: false}` keeps it'
  deliberate: true
