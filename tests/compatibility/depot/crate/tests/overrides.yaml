resources:
  depot_label: {terraform: false}
  depot_locker:
    create: {name: Rex, size: 2}
    update: {name: Max}
    given: {/vans/7: {id: "7", name: seven}}
    not_applicable: {drift: the API caches reads}
    terraform: false
  depot_settings: {terraform: false}
  depot_van:
    create: {name: null} # invalid, to have a known failure
    terraform: false
