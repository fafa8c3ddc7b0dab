provider: {name: garden}
resources:
  bed: {at: /beds, id: /bed/ref}
  pot:
    at: /pots
    id: keys.serial
    find: {where: {label: label}}
    on_conflict: adopt
