version: 3
provider: {name: orchard, registry: example.com/test/orchard}
generate: {docs: false}
resources:
  tree:
    refresh: list
    attributes:
      height: {clear: reset}
      soil: {replace: true}
      password: {replace: true}
