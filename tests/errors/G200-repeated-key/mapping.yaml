version: 7
resources:
  lamp:
    attributes:
      watts: {sensitive: true}
      name: {replace: true}
      watts: {ignore: true}
