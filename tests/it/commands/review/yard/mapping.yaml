version: 5
provider:
  headers: {X-Yard: north}
resources:
  tray:
    at: /trays
    wait: {field: phase, done: [dry, ready]}
    attributes:
      minutes: {from: {jq: '. / 60'}, to: {jq: '. * 60'}}
      note: {from: {jq: 'ltrimstr("# a ")'}, to: {jq: '"# a \(.)"'}}
data_sources:
  door: {call: GET /door, attributes: {combination: {sensitive: true}}}
actions:
  ring: {call: POST /bell}
ephemeral:
  pass: {open: POST /passes}
