version: 7
resources:
  lamp:
    attributes:
      power: {from: Watts}
