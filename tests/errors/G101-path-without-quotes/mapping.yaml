resources:
  lamp: {read: GET /lamps/{lampId}}
