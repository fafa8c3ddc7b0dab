resources:
  bed:
    on_conflict: adopt
    find: {list: GET /beds, where: {name: name}}
    attributes:
      size: {replace: {when: shrinks}}
      cover: {replace: {when: unset}}
      soil: {replace: {when: {from: clay, to: [sand]}}}
      pots.litres: {replace: {when: shrinks}}
      about.labels: {own: listed}
