version: 7
provider: {name: garden}
resources:
  bed: {at: /beds, id: keys.ref}
  pot:
    at: /pots
    read: {list: GET /pot, where: {id: id}}
    find: {where: {lable: labels}}
    on_conflict: adopt
