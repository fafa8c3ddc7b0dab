resources:
  meilisearch_index: {create: {primary_key: a}, update: {primary_key: b}}
  meilisearch_synonyms: {create: {synonyms: {a: [b]}}, update: {synonyms: {a: [c]}}}
