resources:
  pot: {at: /pots, etag: {field: meta.mark}}
