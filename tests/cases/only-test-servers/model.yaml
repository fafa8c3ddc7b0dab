name: petclinic
registry: acme/petclinic
version: 0.1.0
title: Spring Boot PetClinic Example
endpoint:
  default: ''
  environment: PETCLINIC_ENDPOINT
resources:
  petclinic_pet:
    at: /pets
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
    operations:
      create:
        method: POST
        path: /pets
        body: by_method
      read:
        method: GET
        path: /pets/{id}
        path_parameters:
          id: id
        body: by_method
      delete:
        method: DELETE
        path: /pets/{id}
        path_parameters:
          id: id
        body: by_method
      list:
        method: GET
        path: /pets
        body: by_method
    import:
    - id
    on_destroy: delete
    schema_version: 0
    reasons:
    - rule: group.item
      because: '`/pets/{id}` is one item of a collection'
    - rule: create.post_collection
      because: '`POST /pets` scores 12: POST on the collection (10), has the same response as the read (+2)'
    - rule: read.get_item
      because: '`GET /pets/{id}` scores 10: GET on the item (10); runner-up `GET /pets` scores 6: a search of the list (6)'
    - rule: delete.item
      because: '`DELETE /pets/{id}` scores 10: DELETE on the item (10)'
    - rule: list.collection
      because: '`GET /pets` scores 10: GET on the collection (10)'
    - rule: name.noun
      because: '`pet` is the last noun of its path'
    - rule: update.none
      because: no operation is used to update it
    - rule: unwrap.none
      because: requests and responses have no envelope
    - rule: identity.path_parameter
      because: '`id` fills `{id}`'
    - rule: wait.none
      because: no status code or status property indicates an asynchronous operation
    - rule: pagination.none
      because: the list has no recognized pagination
    - rule: list.resource
      because: the elements of `GET /pets` contain the ids of their objects
data_sources:
  petclinic_pet:
    lookup: one
    arguments:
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
        wire: name
        kind: string
        presence: optional
        plan: as_configured
        sent: never
        returned: always
        equality: exact
    attributes: petclinic_pet
    read:
      method: GET
      path: /pets/{id}
      path_parameters:
        id: id
      body: by_method
    search:
      list:
        method: GET
        path: /pets
        body: by_method
      by:
      - name
    reasons:
    - rule: data_source.resource
      because: it uses the read operation of the resource
    - rule: data_source.search.name
      because: '`GET /pets` returns the `name` of all objects'
  petclinic_pets:
    lookup:
      many: pets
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
    read:
      method: GET
      path: /pets
      body: by_method
    reasons:
    - rule: data_source.list
      because: the collection can be listed
