# Written by `gen test --live --record`. A run fails if a check is worse.
format: 1
resources:
  mill_stone:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
digests:
  mill_stone: {requests: "31f73846400b", authentication: "f71e2d20d99e"}
