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
beside:
  edits:
    provider: {beside: {arguments: {endpoint: ["{address}/v1", "{env:VAULT_ADDR}/v1"]}}}
    resources: {login_role: {at: /auth/token/roles}}
  # Resources of both of its libraries, a data source, an ephemeral resource and a write-only argument.
  old: |
    resource "vault_identity_entity" "it" {
      name = "ann"
    }
    resource "vault_identity_entity_alias" "it" {
      name           = "ann"
      canonical_id   = vault_identity_entity.it.id
      mount_accessor = vault_auth_backend.it.accessor
    }
    resource "vault_password_policy" "it" {
      name   = "long"
      policy = "length = 20\nrule \"charset\" { charset = \"abcde\" }"
    }
    resource "vault_identity_oidc_key" "it" {
      name = "signer"
    }
    resource "vault_generic_secret" "it" {
      path      = "${vault_mount.it.path}/plain"
      data_json = jsonencode({ a = data.vault_auth_backend.it.type })
    }
    data "vault_auth_backend" "it" {
      path = vault_auth_backend.it.path
    }
    ephemeral "vault_kv_secret_v2" "it" {
      mount    = vault_mount.it.path
      mount_id = vault_kv_secret_v2.it.id
      name     = vault_kv_secret_v2.it.name
    }
    resource "vault_kv_secret_v2" "copy" {
      mount                = vault_mount.it.path
      name                 = "copy"
      data_json_wo         = ephemeral.vault_kv_secret_v2.it.data_json
      data_json_wo_version = 1
    }
  moves: [{policy: sdkv2}, {identity_group: sdkv2}, {approle_auth_backend_role: sdkv2}]
  new: |
    resource "vault_login_role" "it" {
      role_name        = "new"
      allowed_policies = [vault_identity_oidc_key.it.name]
    }
  path: /v1/auth/token/roles/new
