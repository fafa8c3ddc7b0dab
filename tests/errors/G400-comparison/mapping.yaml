version: 7
resources:
  lamp:
    attributes:
      rooms: {equal: case_insensitive}
      name: {order: ignore}
      watts: {equal: subset}
