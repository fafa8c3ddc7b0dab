version: 3
provider: {name: Lamp Shop}
resources:
  lamp:
    attributes:
      watts: {sensitive: please}
