provider: {name: meilisearch}
