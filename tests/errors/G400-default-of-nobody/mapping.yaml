version: 7
resources:
  lamp:
    attributes:
      made: {default: today}
