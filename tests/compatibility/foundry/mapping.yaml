version: 5
provider:
  name: foundry
  registry: example.com/test/foundry
generate: {docs: false, tests: none, data_sources: listed, actions: listed}
resources:
  anvil:
    at: /anvils
    read: ["GET /anvils/{id}", "GET /anvils/{id}/assay"]
    then: [{when: update, call: "POST /anvils/{id}/stamp", body: {text: "{mark}"}}]
    delete: {body: {text: "{mark}"}}
    hooks: [encode.mark, decode.mark, decode.grade, before_then]
