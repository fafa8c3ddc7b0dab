version: 4
provider: {name: apiary, registry: example.com/test/apiary, default_values: [labels]}
generate: {docs: false}
