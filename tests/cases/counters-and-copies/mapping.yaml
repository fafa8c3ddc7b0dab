resources:
  bed:
    at: /beds
    attributes:
      stone_count: {ignore: false}
