version: 7
resources:
  feed:
    attributes:
      password: {sensitive: true, kept_by: mask}
