version: 1
resources:
  lamp:
    attributes:
      parts.spec: {type: dynamic}
      rooms: {type: string}
