version: 7
resources:
  lamp:
    attributes:
      watts: {const: "bright"}
      colour: {const: green}
      name: {const: reading}
