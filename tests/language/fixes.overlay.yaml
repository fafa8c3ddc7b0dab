overlay: 1.0.0
info: {title: Fixes, version: "1"}
actions:
  - {target: $.components.schemas.Boat.properties, update: {draught: {type: number}}}
