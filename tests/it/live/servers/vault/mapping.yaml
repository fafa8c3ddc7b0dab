provider: {auth: {token: {env: VAULT_TOKEN}}}
