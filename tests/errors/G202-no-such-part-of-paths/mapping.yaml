version: 7
provider:
  parameters:
    well_id: {default_env: WELL}
    gardenId: {default_env: GARDEN}
    garden_id: {}
    "+": {}
