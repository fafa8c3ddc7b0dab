# Written by `gen test --live --record`. A run fails if a check is worse.
format: 1
inputs:
  live: ["http://127.0.0.1:22731"]
  mapping: ["mapping.yaml"]
  spec: ["openapi.yaml"]
resources:
  pottery_glaze:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: not_applicable, update: proven}
    "colour": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "cone": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
  pottery_kiln:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: not_applicable, plan: proven, reference: not_applicable, remove: not_applicable, rename: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "password": {create: not_applicable, drift: not_applicable, import: not_applicable, remove: not_applicable, update: not_applicable}
digests:
  pottery_glaze: {requests: "76af39cf00e7", authentication: "47dba3108588", base_path: "055539df4a0b"}
  pottery_kiln: {requests: "84128b7321fd", authentication: "47dba3108588", base_path: "055539df4a0b"}
