provider:
  name: lamp
  hooks: [before_request]
  arguments: {token: {}}
