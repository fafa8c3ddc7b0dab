resources:
  bed:
    attributes:
      owner: {from: owner.id}
      owner_name: {from: /owner/name}
      stock.count: {from: stock.availableUnits, to: stock.units}
      width: {from: size.width}
      length: {from: size.length}
      word: {to: login.password}
