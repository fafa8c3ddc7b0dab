version: 7
resources:
  lamp:
    variants: {split: {dsk: desk_lamp}}
    attributes:
      screw: {ignore: true}
