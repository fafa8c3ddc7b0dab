resource "vault_policy" "it" {
  name   = "alpha"
  policy = "# first"
}

resource "vault_mount" "it" {
  path        = "store"
  type        = "kv"
  options     = { version = "2" }
  description = "first mount"
}

resource "vault_auth_backend" "it" {
  type        = "approle"
  path        = "robots"
  description = "first backend"
}

resource "vault_approle_auth_backend_role" "it" {
  backend        = vault_auth_backend.it.path
  role_name      = "delta"
  token_policies = [vault_policy.it.id, "default"]
  token_ttl      = 3600
}

resource "vault_kv_secret_v2" "it" {
  mount     = vault_mount.it.path
  name      = "app/db"
  data_json = jsonencode({ a = "first", b = "kept" })
}

resource "vault_identity_group" "it" {
  name     = "team"
  policies = ["b", "a"]
  metadata = { k = "first" }
}

output "ids" {
  value = [vault_approle_auth_backend_role.it.id, vault_kv_secret_v2.it.id, vault_identity_group.it.id, vault_mount.it.accessor]
}
