# Written by `gen test --live --record`. A run fails if a check is worse.
format: 1
inputs:
  live: ["http://127.0.0.1:28001"]
  mapping: ["mapping.yaml"]
  overrides: ["overrides.yaml"]
  spec: ["openapi.yaml"]
resources:
  vineyard_press:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: failed, list: proven, plan: proven, reference: not_applicable, remove: not_applicable, rename: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "password": {create: not_applicable, drift: not_applicable, import: not_applicable, remove: not_applicable, update: not_applicable}
    "sensors": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "valves": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
digests:
  vineyard_press: {requests: "65a51a4a7c13", authentication: "47dba3108588", base_path: "055539df4a0b"}
