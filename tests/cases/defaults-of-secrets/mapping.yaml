resources:
  gate:
    at: /gates
    attributes:
      code: {sensitive: true}
      word: {sensitive: true, default: open}
