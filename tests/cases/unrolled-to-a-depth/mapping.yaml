resources:
  bed:
    attributes:
      parts: {max_depth: 3}
      soil: {max_depth: 2}
      beside: {ignore: true}
