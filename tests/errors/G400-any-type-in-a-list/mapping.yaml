version: 7
resources:
  lamp:
    attributes:
      parts.spec: {type: dynamic}
      rooms: {type: string}
