version: 7
provider:
  auth: {user: {call: dig, token: jwt}}
