garden_bell:
  - config: {name: porch, type: hand_bell, tower_id: t1}
    sent: {name: porch, type: hand_bell, tower: {id: t1, type: tower_reference}}
garden_vane:
  - config: {name: roof}
    sent: {name: roof, type: wind_vane}
