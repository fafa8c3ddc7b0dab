resources: {lamp: /lamps}
