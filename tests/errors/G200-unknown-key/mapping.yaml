version: 7
resources:
  lamp:
    at: /lamps
    atributes:
      watts: {sensitive: true}
