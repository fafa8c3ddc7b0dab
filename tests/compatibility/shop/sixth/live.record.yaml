# Written by `gen test --live --record`. A run fails if a check is worse.
format: 1
resources:
  shop_box:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: not_applicable, plan: proven, reference: not_applicable, remove: not_applicable, rename: proven, update: proven}
    "admin": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "description": {create: proven, drift: proven, import: proven, remove: accepted, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "shelf_id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
  shop_shelf:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: not_applicable, rename: proven, update: failed}
    "admin": {create: proven, drift: untried, import: proven, remove: untried, update: failed}
    "description": {create: proven, drift: proven, import: proven, remove: untried, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
