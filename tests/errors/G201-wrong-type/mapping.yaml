version: 7
provider: {name: Lamp Shop}
resources:
  lamp:
    attributes:
      watts: {sensitive: please}
