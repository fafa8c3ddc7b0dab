version: 7
provider: {name: alertmanager}
generate: {resources: listed, data_sources: none}
resources:
  silence:
    at: /silence/{silenceID}
    create: POST /silences
    id: /silenceID
    update:
      call: POST /silences
      body:
        id: "{id}"
        matchers: "{matchers}"
        startsAt: "{starts_at}"
        endsAt: "{ends_at}"
        createdBy: "{created_by}"
        comment: "{comment}"
    soft_delete: {field: status.state, values: [expired]}
    attributes:
      id: {computed: true, volatile: true, replace: false}
      matchers: {order: ignore}
