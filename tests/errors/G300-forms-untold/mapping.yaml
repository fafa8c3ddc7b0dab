version: 7
resources:
  bed: {variants: flat}
