version: 7
resources:
  crate:
    at: /crates
    attributes:
      shelves: {type: map, order: {key: label}}
      shelves.slots: {type: map, order: {key: code}}
