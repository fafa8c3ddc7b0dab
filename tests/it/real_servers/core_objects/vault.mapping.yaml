resources:
  auth_app_role: {attributes: {token_type: {default: server}}}
