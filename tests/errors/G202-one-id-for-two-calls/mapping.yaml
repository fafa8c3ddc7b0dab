version: 7
resources:
  shade: {at: /shades, create: create}
