resources:
  bed:
    at: /beds
    attributes:
      slug: {volatile: true}
