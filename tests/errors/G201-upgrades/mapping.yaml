version: 7
resources:
  drink:
    upgrades:
      first: {convert: {size: to_int}, rename: {a: b.c}}
