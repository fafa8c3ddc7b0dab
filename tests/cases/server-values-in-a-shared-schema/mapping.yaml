resources:
  pond:
    at: /ponds
    attributes:
      id: {default: server}
      last_used: {default: server}
