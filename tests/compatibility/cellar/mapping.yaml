version: 4
provider:
  name: cellar
  registry: example.com/test/cellar
  auth:
    oauth: {scheme: oauth, flow: token_exchange}
  parameters:
    vault: {in: [query]}
generate: {docs: false}
resources:
  cask:
    attributes:
      climate: {equal: subset, default: server}
  door:
    attributes:
      guests: {ignore: true}
  door_guest:
    element: {of: "GET /doors/{id}", write: "PUT /doors/{id}", at: guests, key: name}
