garden_bed:
  - config: {name: a, watering: {how: drip, rate: 3, days: 2}}
    sent: {name: a, watering: {how: drip, rate: 3, days: 2}}
  - config: {name: a, watering: {how: can, rate: 3}}
    refused: can be set only when `how` is "drip"
  - config: {name: a, watering: {how: drip}}
    refused: must be set when `how` is "drip"
  - config: {name: a, watering: {how: hose}}
    refused: must be one of
  - config: {name: a, watering: {how: can, litres: 2.5}}
    sent: {name: a, watering: {how: can, litres: 2.5}}
garden_plant:
  - config: {name: p, kind: tree, height: 3, shape: tall}
    sent: {name: p, kind: tree, height: 3, shape: tall}
  - config: {name: p, kind: herb, height: 3}
    refused: can be set only when `kind` is "tree"
  - config: {name: p, kind: herb, taste: mild, shape: low}
    sent: {name: p, kind: herb, taste: mild, shape: low}
