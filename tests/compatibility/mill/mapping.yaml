version: 5
provider:
  name: mill
  registry: example.com/test/mill
generate: {docs: false}
declined:
  sack:
    - argument.refused/name: the server requires it
  "*":
    - example.invalid/request: the examples are older than the schemas
resources:
  sack:
    attributes:
      pin: {write_only: true, version: pin_version}
