version: 2
provider: {auth: {login: {call: POST /auth/token, undocumented: true, token: access_token}}}
