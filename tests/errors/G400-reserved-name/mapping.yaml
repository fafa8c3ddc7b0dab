version: 7
resources:
  lamp:
    attributes:
      watts: {rename: count}
      rooms: {rename: Rooms}
