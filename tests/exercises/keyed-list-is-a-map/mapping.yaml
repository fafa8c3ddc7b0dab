version: 7
resources:
  crate:
    attributes:
      shelves: {type: map, order: {key: label}}
      shelves.slots: {type: map, order: {key: code}}
