resources:
  lamp:
    attributes:
      pin: {sensitive: false}
