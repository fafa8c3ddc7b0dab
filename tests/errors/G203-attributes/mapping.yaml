version: 7
resources:
  well:
    at: /wells
    attributes:
      depth: {const: 3, default: 4}
      dug_at: {stable: true, volatile: true}
      notes: {type: json, order: ignore}
      ring: {ignore: true, rename: rim}
