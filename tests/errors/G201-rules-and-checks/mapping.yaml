rules:
  - {match: name, ignore: true}
  - {match: "*:{a,b", ignore: true}
  - {match: "*:name"}
resources:
  lamp:
    attributes: {watts: {type: list(lamp), validate: {min: 9, max: 1}}}
    relations: [{conflicts: [watts, autoscale.min]}]
