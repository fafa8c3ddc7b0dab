version: 7
generate: {resources: listed}
resources:
  card:
    element: {of: "GET /boards/{board}", write: "PUT /boards/{board}", at: cards, key: name}
