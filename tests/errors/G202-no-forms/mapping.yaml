version: 7
resources:
  lamp:
    variants: split
