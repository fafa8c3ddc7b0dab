version: 7
resources:
  crate:
    at: /crates
    find: {list: GET /crates, where: {fruit: fruit, barcode: barcode}}
    on_conflict: error
