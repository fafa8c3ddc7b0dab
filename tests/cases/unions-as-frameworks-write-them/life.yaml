garden_bed:
- config: {edge: {stone: {rows: 2}}}
  sent: {parent: null, edge: {kind: stone, rows: 2}}
- config: {edge: {stone: {rows: 2}}, parent: north}
  sent: {parent: north}
- config: {edge: {stone: {rows: 2}}}
  sent: {parent: null}
