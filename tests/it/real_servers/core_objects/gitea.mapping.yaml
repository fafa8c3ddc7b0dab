rules:
  - {match: "repository:{has_*,allow_*,default_*,projects_mode,internal_tracker}", default: server}
  - {match: "user:{active,visibility}", default: server}
resources:
  team: {attributes: {permission: {read: never}, units_map: {volatile: true}}}
