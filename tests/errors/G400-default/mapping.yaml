version: 7
resources:
  lamp:
    attributes:
      watts:
        default: bright
