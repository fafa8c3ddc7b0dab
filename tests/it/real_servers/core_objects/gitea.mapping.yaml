resources:
  team: {attributes: {permission: {read: never}, units_map: {volatile: true}}}
