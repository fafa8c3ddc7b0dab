version: 7
resources:
  lamp:
    update: PATCH /lamps/{lampId}
