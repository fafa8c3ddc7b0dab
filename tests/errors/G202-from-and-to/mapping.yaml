version: 7
resources:
  bed:
    attributes:
      stock.count: {from: stock.availableUnits, to: stock.unit}
      length: {from: size.lenght}
      width: {from: size.width}
