resources:
  unleash_environment_strategy: {create: {environment: development, name: default}}
  unleash_addon: {create: {addon_provider: teams, parameters: '{"url":"{sink}"}'}}
  unleash_segment: {create: {constraints: [{context_name: userId, operator: IN, values: ["1"]}]}}
  unleash_user_admin: {create: {root_role: 3}}
