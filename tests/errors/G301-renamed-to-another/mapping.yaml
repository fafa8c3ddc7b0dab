version: 7
resources:
  lamp:
    attributes:
      watts: {rename: name}
