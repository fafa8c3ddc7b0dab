version: 7
resources:
  lamp:
    attributes:
      id: {ignore: true}
