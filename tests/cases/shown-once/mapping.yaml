resources:
  key:
    attributes:
      handout: {sensitive: true, description: What the owner is given.}
