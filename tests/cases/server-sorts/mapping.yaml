resources:
  rule:
    at: /rules
    attributes:
      policies: {order: {key: key}}
      guests: {order: ignore}
