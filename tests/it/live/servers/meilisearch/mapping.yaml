version: 2
provider: {name: meilisearch}
