version: 1
resources:
  drink:
    import: "drinks/{size}"
    identity: [id, sise]
