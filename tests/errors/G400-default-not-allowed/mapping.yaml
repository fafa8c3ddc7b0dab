version: 7
resources:
  lamp:
    attributes:
      watts: {default: 101}
      colour: {default: green}
