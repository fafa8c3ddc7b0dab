version: 7
resources:
  drink:
    import: "drinks/{size}"
    identity: [id, sise]
