name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example
  environment: GARDEN_ENDPOINT
resources:
  garden_bed:
    at: /plots/{plot}/beds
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
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: name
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
      plot:
        wire: plot
        kind: json
        presence: computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: json
        reasons:
        - rule: presence.answer_only
          because: no request accepts it
        - rule: plan.never_updated
          because: the object is never updated
        - rule: kind.json
          because: the schema allows any value
      plot_in_path:
        wire: plot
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
          because: it fills the path parameter `{plot}`
    operations:
      create:
        method: POST
        path: /plots/{id}/beds
        path_parameters:
          id: plot_in_path
        body: by_method
      read:
        method: GET
        path: /plots/{plot}/beds/{id}
        path_parameters:
          id: id
          plot: plot_in_path
        body: by_method
      delete:
        method: DELETE
        path: /plots/{plot}/beds/{id}
        path_parameters:
          id: id
          plot: plot_in_path
        body: by_method
    import:
    - plot_in_path
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/plots/{plot}/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /plots/{id}/beds` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /plots/{plot}/beds/{id}` scores 10: GET on the item (10)'
    - rule: delete.item
      because: '`DELETE /plots/{plot}/beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: parent.path_parameter
      because: '`plot_in_path` fills `{plot}`'
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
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
      plot_in_path:
        wire: plot
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
    attributes: garden_bed
    read:
      method: GET
      path: /plots/{plot}/beds/{id}
      path_parameters:
        id: id
        plot: plot_in_path
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
