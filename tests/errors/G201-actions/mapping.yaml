version: 7
resources:
  lamp: /lamps
actions:
  lamp_light:
    call: POST /lamps/{lampId}/light
    tell: [lux, code]
    attributes:
      brightnes: {default: 3}
      colour: {replace: true, clear: omit}
ephemeral:
  key: {open: POST /keys, renew: POST /keys}
