version: 7
provider:
  server: {url: "https://{place}.garden.example", env: GARDEN_PLACE}
