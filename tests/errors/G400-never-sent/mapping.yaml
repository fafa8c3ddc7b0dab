version: 7
resources:
  well:
    at: /wells
    attributes:
      state: {const: open}
      dug_at: {clear: send_null}
