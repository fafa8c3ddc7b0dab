garden_bed:
  - config:
      name: a
      grid: [[x, y], [], null]
      rows: {one: [1, 2], two: []}
      spots: [{a: b}, {}]
    sent:
      name: a
      grid: [[x, y], [], null]
      rows: {one: [1, 2], two: []}
      spots: [{a: b}, {}]
  - config: {name: a, grid: [[y]], rows: {}, spots: []}
    sent: {name: a, grid: [[y]], rows: {}, spots: []}
    # Known fault: an empty collection is imported as null.
    import_updates: true
