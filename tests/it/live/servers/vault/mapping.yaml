version: 2
provider: {auth: {token: {env: VAULT_TOKEN}}}
