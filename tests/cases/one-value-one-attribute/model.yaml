name: garden
registry: acme/garden
version: 0.1.0
title: Garden
endpoint:
  default: https://garden.example.com
  environment: GARDEN_ENDPOINT
resources:
  garden_badge:
    at: /gardeners/{id}/badges
    description: Badges to the gardener
    attributes:
      gardener_id:
        wire: id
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
          because: it fills the path parameter `{id}`
      id:
        wire: id
        kind: string
        presence: computed
        plan: keeps_prior_value
        sent: never
        returned: always
        equality: exact
        reasons:
        - rule: sent.echoed
          because: a full update may erase what it omits
        - rule: field.server_owned
          because: 'it is the object''s own id; `id: {default: server}` makes it an argument'
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: always
        returned: always
        equality: exact
        handling:
          identifies: true
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: identity.only_configured
          because: a new object cannot be identified without it
        - rule: identity.key
          because: '`name` fills `name` in the body of `DELETE /gardeners/{id}/badges`'
      note:
        wire: note
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.resets
          because: removing it lets the server choose the value again
      shared:
        wire: shared
        kind: boolean
        presence: optional_computed
        plan: keeps_prior_value
        replaces: true
        sent: always
        returned: always
        reset: server
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: replace.create_only
          because: the create request accepts it, and the update request does not
        - rule: removal.flag
          because: removing it restores the server's default, or else false
    operations:
      create:
        method: POST
        path: /gardeners/{id}/badges
        path_parameters:
          id: gardener_id
        body: by_method
      read:
        method: GET
        path: /gardeners/{id}/badges
        path_parameters:
          id: gardener_id
        body: by_method
        among:
          name: name
      delete:
        method: DELETE
        path: /gardeners/{id}/badges
        path_parameters:
          id: gardener_id
        body:
          only:
          - id
          - name
          - note
          - shared
      list:
        method: GET
        path: /gardeners/{id}/badges
        path_parameters:
          id: gardener_id
        body: by_method
    import:
    - gardener_id
    - name
    on_destroy: delete
    schema_version: 0
    doubts:
    - rule: read.list
      because: it counts as deleted whenever `GET /gardeners/{id}/badges` does not show it
      confidence: medium
      alternatives:
      - 'read: {list: "GET /gardeners/{id}/badges"}'
    reasons:
    - rule: create.evidence
      because: '`POST /gardeners/{id}/badges` creates the `badge` and yields the `shared` that its other operations need'
    - rule: delete.evidence
      because: '`DELETE /gardeners/{id}/badges` scores 12: same collection (10), named for this step (+1), DELETE (+1)'
    - rule: list.evidence
      because: '`GET /gardeners/{id}/badges` scores 10: same collection (10)'
    - rule: name.noun
      because: '`badge` is the last noun of its path'
    - rule: read.list
      because: no operation reads a single object, and `GET /gardeners/{id}/badges` lists all of them
    - rule: identity.key
      because: '`name` fills `name` in the body of `DELETE /gardeners/{id}/badges`'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`gardener_id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /gardeners/{id}/badges` contain the ids of their objects
    - rule: page.noun
      because: the document calls it `badges`
    - rule: page.borrowed
      because: its description is the title of an operation
  garden_bed:
    at: /beds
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      plot_id:
        wire: /plot/id
        sent_at: /plot/{}/id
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
        - rule: field.reference
          because: it refers to other objects by id
        - rule: parameter.shared
          because: 'it also fills the required parameter `plot`; `attributes: {plot: {required: true}}` keeps them apart'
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
        query:
          plot:
            attribute: plot_id
        body: by_method
      update:
        method: PUT
        path: /beds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /beds/{id}
        path_parameters:
          id: id
        query:
          plot:
            attribute: plot_id
        body: by_method
    import:
    - id
    - plot_id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/beds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /beds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /beds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /beds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /beds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /beds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`bed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_gate:
    at: /gates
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      plot_id:
        wire: /plot/id
        sent_at: /plot/{}/id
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
        - rule: field.reference
          because: it refers to other objects by id
        - rule: parameter.shared
          because: 'it also fills the required parameter `X-Plot-Id`; `attributes: {x_plot_id: {required: true}}` keeps them apart'
    operations:
      create:
        method: POST
        path: /gates
        body: by_method
      read:
        method: GET
        path: /gates/{id}
        path_parameters:
          id: id
        headers:
          X-Plot-Id:
            attribute: plot_id
        body: by_method
      update:
        method: PUT
        path: /gates/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /gates/{id}
        path_parameters:
          id: id
        headers:
          X-Plot-Id:
            attribute: plot_id
        body: by_method
    import:
    - id
    - plot_id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/gates/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /gates` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /gates/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /gates/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /gates/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /gates/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`gate` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_hose:
    at: /hoses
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
        - rule: sent.repeated
          because: JSON:API updates require it
        - rule: field.json_api_copy
          because: '`id` and `/attributes/id` have the same value; `attributes: {attributes_id: {ignore: false}}` keeps both'
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: /attributes/name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: field.json_api
          because: it is a JSON:API attribute
      type:
        wire: type
        kind: string
        presence: constant
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        default:
          string: hoses
        reasons:
        - rule: presence.constant
          because: requests require it, and only one value is allowed
        - rule: sent.repeated
          because: JSON:API requests require it
    operations:
      create:
        method: POST
        path: /hoses
        body: by_method
        wraps: data
        unwraps: /data
      read:
        method: GET
        path: /hoses/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /data
      update:
        method: PUT
        path: /hoses/{id}
        path_parameters:
          id: id
        body: by_method
        wraps: data
        unwraps: /data
        always:
        - id
        - type
      delete:
        method: DELETE
        path: /hoses/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/hoses/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /hoses` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /hoses/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /hoses/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /hoses/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /hoses/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`hose` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `data`
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: update.wrap
      because: the request is an envelope around `data`
    - rule: update.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pond:
    at: /ponds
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      plot:
        wire: plot
        kind:
          object:
            corner:
              wire: corner
              kind: string
              presence: required
              plan: as_configured
              sent: always
              returned: always
              equality: exact
              reasons:
              - rule: presence.required
                because: the create request requires it
            id:
              wire: id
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
              - rule: parameter.shared
                because: 'it also fills the required parameter `plot`; `attributes: {plot_in_query: {required: true}}` keeps them apart'
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
    operations:
      create:
        method: POST
        path: /ponds
        body: by_method
      read:
        method: GET
        path: /ponds/{id}
        path_parameters:
          id: id
        query:
          plot:
            attribute: plot.id
        body: by_method
      update:
        method: PUT
        path: /ponds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /ponds/{id}
        path_parameters:
          id: id
        query:
          plot:
            attribute: plot.id
        body: by_method
    import:
    - id
    - plot.id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/ponds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /ponds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /ponds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /ponds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /ponds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /ponds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pond` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_pump:
    at: /pumps
    attributes:
      attributes_id:
        wire: /attributes/id
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.json_api
          because: it is a JSON:API attribute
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
        - rule: sent.repeated
          because: JSON:API updates require it
        - rule: identity.path_parameter
          because: it fills the path parameter `{id}`
      name:
        wire: /attributes/name
        kind: string
        presence: optional_computed
        plan: keeps_prior_value
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.optional_in_answer
          because: it is optional in requests, and responses return the server's value if it is omitted
        - rule: field.json_api
          because: it is a JSON:API attribute
      type:
        wire: type
        kind: string
        presence: constant
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        default:
          string: pumps
        reasons:
        - rule: presence.constant
          because: requests require it, and only one value is allowed
        - rule: sent.repeated
          because: JSON:API requests require it
    operations:
      create:
        method: POST
        path: /pumps
        body: by_method
        wraps: data
        unwraps: /data
      read:
        method: GET
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
        unwraps: /data
      update:
        method: PUT
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
        wraps: data
        unwraps: /data
        always:
        - id
        - type
      delete:
        method: DELETE
        path: /pumps/{id}
        path_parameters:
          id: id
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pumps/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pumps` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /pumps/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pumps/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /pumps/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /pumps/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`pump` is the last noun of its path'
    - rule: create.wrap
      because: the request is an envelope around `data`
    - rule: create.unwrap
      because: the response is an envelope around `/data`
    - rule: read.unwrap
      because: the response is an envelope around `/data`
    - rule: update.wrap
      because: the request is an envelope around `data`
    - rule: update.unwrap
      because: the response is an envelope around `/data`
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
  garden_shed:
    at: /sheds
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
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
      plot:
        wire: plot
        kind: string
        presence: required
        plan: as_configured
        replaces: true
        sent: never
        returned: never
        equality: exact
        description: The slug of the plot.
        reasons:
        - rule: parameter.required
          because: '`GET /sheds/{id}` requires it'
      plot_id:
        wire: /plot/id
        sent_at: /plot/{}/id
        kind: string
        presence: required
        plan: as_configured
        sent: always
        returned: always
        equality: exact
        reasons:
        - rule: presence.required
          because: the create request requires it
        - rule: field.reference
          because: it refers to other objects by id
    operations:
      create:
        method: POST
        path: /sheds
        body: by_method
      read:
        method: GET
        path: /sheds/{id}
        path_parameters:
          id: id
        query:
          plot:
            attribute: plot
        body: by_method
      update:
        method: PUT
        path: /sheds/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /sheds/{id}
        path_parameters:
          id: id
        query:
          plot:
            attribute: plot
        body: by_method
    import:
    - id
    - plot
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/sheds/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /sheds` scores 12: POST on the collection (10), has the same response as the read (+2); runner-up `PUT /sheds/{id}` scores 10: PUT on the item (8), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /sheds/{id}` scores 10: GET on the item (10)'
    - rule: update.covers_create
      because: '`PUT /sheds/{id}` scores 8: PUT on the item with 3 of the create''s 3 fields (8)'
    - rule: delete.item
      because: '`DELETE /sheds/{id}` scores 10: DELETE on the item (10)'
    - rule: name.noun
      because: '`shed` is the last noun of its path'
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
data_sources:
  garden_badge:
    description: Badges to the gardener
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
      name:
        wire: name
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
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
      note:
        wire: note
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
      shared:
        wire: shared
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
      path: /gardeners/{id}/badges
      path_parameters:
        id: id
      body: by_method
      among:
        name: name
    reasons:
    - rule: data_source.search.name
      because: '`GET /gardeners/{id}/badges` returns the `name` of all objects'
    - rule: page.borrowed
      because: its description is the title of an operation
  garden_badges:
    lookup:
      many: badges
    arguments:
      id:
        wire: id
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
      note:
        wire: note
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
      shared:
        wire: shared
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
      path: /gardeners/{id}/badges
      path_parameters:
        id: id
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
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
      plot_id:
        wire: /plot/id
        sent_at: /plot/{}/id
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
      query:
        plot:
          attribute: plot_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_gate:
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
      plot_id:
        wire: /plot/id
        sent_at: /plot/{}/id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_gate
    read:
      method: GET
      path: /gates/{id}
      path_parameters:
        id: id
      headers:
        X-Plot-Id:
          attribute: plot_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_hose:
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
    attributes: garden_hose
    read:
      method: GET
      path: /hoses/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_pond:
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
      plot_id:
        wire: id
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: garden_pond
    read:
      method: GET
      path: /ponds/{id}
      path_parameters:
        id: id
      query:
        plot:
          attribute: plot_id
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_pump:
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
    attributes: garden_pump
    read:
      method: GET
      path: /pumps/{id}
      path_parameters:
        id: id
      body: by_method
      unwraps: /data
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
  garden_shed:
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
      plot:
        wire: plot
        kind: string
        presence: required
        plan: as_configured
        sent: never
        returned: never
        equality: exact
        description: The slug of the plot.
    attributes: garden_shed
    read:
      method: GET
      path: /sheds/{id}
      path_parameters:
        id: id
      query:
        plot:
          attribute: plot
      body: by_method
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
