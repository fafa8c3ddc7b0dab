version: 5.9.0
official: |
  address = "$BASE_URL"
  token = "$TOKEN"
  skip_child_token = true
generated: |
  endpoint = "$BASE_URL/v1"
  token = "$TOKEN"
# All that is added to the draft: what the document omits or gets wrong.
edits:
  provider: {auth: {token: {env: VAULT_TOKEN}}}
  defaults: {unwrap: data, undocumented: true}
steps:
  - replace: {first: second, "3600": "7200", '["b", "a"]': '["c"]'}
    server:
      /v1/sys/policies/acl/alpha: {/data/policy: "# second"}
      /v1/sys/mounts/store: {/data/description: second mount, /data/options/version: "2"}
      /v1/sys/auth/robots: {/data/description: second backend}
      /v1/auth/robots/role/delta: {/data/token_ttl: 7200, /data/token_policies: [alpha, default], /data/bind_secret_id: true}
      /v1/store/data/app/db: {/data/data: {a: second, b: kept}}
      /v1/identity/group/name/team: {/data/policies: [c], /data/metadata: {k: second}}
  - remove: [description, token_ttl, policies]
    replace: {', b = "kept"': ""}
    server:
      /v1/sys/mounts/store: {/data/description: ""}
      /v1/sys/auth/robots: {/data/description: ""}
      /v1/auth/robots/role/delta: {/data/token_ttl: 0, /data/token_policies: [alpha, default]}
      /v1/identity/group/name/team: {/data/policies: [], /data/metadata: {k: second}}
      /v1/store/data/app/db: {/data/data: {a: second}}
