version: 4
provider: {name: dairy, registry: example.com/test/dairy}
generate: {docs: false}
defaults:
  timeouts: {create: 30m}
  order: {unique: list}
resources:
  vat:
    update: {call: "PUT /vats/{id}", headers: {X-Client: terraform}}
    delete: {query: {force: "true"}}
    attributes:
      pin: {write_only: true, version: pin_version}
      recipe: {sensitive: true}
      colour: {ignore: true}
