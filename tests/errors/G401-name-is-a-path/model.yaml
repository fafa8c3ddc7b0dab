name: bar
registry: acme/bar
version: 0.1.0
title: Bar
endpoint: {default: "", environment: BAR_ENDPOINT}
resources:
  ../../drink:
    attributes:
      id: {wire: id, kind: string, presence: computed, plan: keeps_prior_value}
      size: {wire: size, kind: string, presence: required, replaces: true}
    operations:
      create: {method: POST, path: /drinks}
      read: {method: GET, path: "/drinks/{id}", path_parameters: {id: id}}
      delete: {method: DELETE, path: "/drinks/{id}", path_parameters: {id: id}}
    import: [id]
