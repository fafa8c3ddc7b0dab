version: 7
provider:
  server: {url: "https://{place}.garden.example", variables: {plaec: north}}
