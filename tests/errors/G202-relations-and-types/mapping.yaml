ignore: ["tag:beta"]
resources:
  lamp:
    attributes:
      watts: {validate: {min_length: 1}}
      autoscale: {type: list}
      id: {extra: true}
    relations: [{exactly_one: [name, nmae]}]
data_sources:
  lamp: GET /lamps/{lampId}
  light: {call: "GET /lamps/{lampId}", attributes: {wats: {ignore: true}}}
