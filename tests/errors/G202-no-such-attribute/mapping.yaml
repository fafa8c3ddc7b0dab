version: 7
resources:
  lamp:
    attributes:
      wats: {sensitive: true}
