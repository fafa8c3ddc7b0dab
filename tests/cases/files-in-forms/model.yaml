name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: ''
  environment: GARDEN_ENDPOINT
resources:
  garden_photo:
    at: /photos
    attributes:
      caption:
        wire: caption
        kind: string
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
      details:
        wire: details
        kind:
          list: string
        presence: optional
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        equality: exact
        description: In base 64, as `filebase64("path")` gives it.
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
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
          because: '`{photoId}` of the path is filled from it'
      image:
        wire: image
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        equality: exact
        description: The photo. In base 64, as `filebase64("path")` gives it.
        reasons:
        - rule: presence.required
          because: the request that makes the object requires it
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
      place:
        wire: place
        kind:
          object:
            bed:
              wire: bed
              kind: string
              presence: optional
              plan: as_configured
              replaces: true
              sent: always
              returned: never
              equality: exact
              reasons:
              - rule: presence.request_only
                because: requests may have it and answers never do
              - rule: replace.create_only
                because: the request that makes the object takes it, and the one that changes it does not
        presence: optional
        plan: as_configured
        replaces: true
        sent: always
        returned: never
        equality: exact
        reasons:
        - rule: presence.request_only
          because: requests may have it and answers never do
        - rule: replace.create_only
          because: the request that makes the object takes it, and the one that changes it does not
    operations:
      create:
        method: POST
        path: /photos
        body: by_method
        media_type: multipart/form-data
        parts:
          caption:
            typed: text/markdown
          details:
            file: application/octet-stream
          image:
            file: image/png
      read:
        method: GET
        path: /photos/{photoId}
        path_parameters:
          photoId: id
        body: by_method
      delete:
        method: DELETE
        path: /photos/{photoId}
        path_parameters:
          photoId: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/photos/{photoId}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /photos` scores 12: POST on the collection (10), returns what the read returns (+2)'
    - rule: read.get_item
      because: '`GET /photos/{photoId}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /photos/{photoId}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`photo` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{photoId}`'
    - rule: wait.none
      because: neither a status code nor a state calls for a wait
data_sources:
  garden_photo:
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
    attributes: garden_photo
    read:
      method: GET
      path: /photos/{photoId}
      path_parameters:
        photoId: id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it reads what the resource reads
