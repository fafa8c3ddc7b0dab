version: 7
provider: {specs: [openapi.yaml]}
lint: {unused_operations: error, unmarked_secrets: error}
