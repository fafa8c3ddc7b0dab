version: 7
resources:
  lamp:
    attributes:
      id: {own: listed}
      watts: {own: listed}
      parts: {own: listed}
      parts.key: {own: listed}
