version: 7
resources:
  well:
    at: /wells
    attributes: {name: {ignore: true}}
