garden_bed:
  - config: {name: a, size: "5", amount: 3, owner: me, tags: [x], soil: {kind: clay, ph: 6.5}}
    sent: {name: a, size: "5", amount: 3, owner: me, tags: [x], soil: {kind: clay, ph: 6.5}}
    server: {size: 5, amount: "3", owner: {name: me}, tags: [{tag: x}], soil: {kind: clay, depth: 4}}
    state: {/size: "5", /amount: 3, /owner: me, /soil/depth: 4, /soil/ph: 6.5}
  - config: {name: a, size: "6", soil: {kind: sand}}
    sent: {name: a, size: "6", soil: {kind: sand}}
  - config: {name: a, size: "6", price: 12.5, soil: {kind: sand}}
    sent: {name: a, size: "6", price: 12.5, soil: {kind: sand}}
    server: {price: "12.50"}
    state: {/price: 12.5}
