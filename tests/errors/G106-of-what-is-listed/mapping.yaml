version: 7
resources: {lamp: /lamps}
