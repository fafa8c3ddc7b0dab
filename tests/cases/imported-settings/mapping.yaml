resources:
  settings:
    at: /settings
    attributes:
      note: {optional: true}
