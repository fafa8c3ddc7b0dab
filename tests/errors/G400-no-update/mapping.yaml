version: 7
resources:
  lamp:
    attributes:
      watts: {replace: false}
