resources:
  vault_policy_acl: {create: {policy: "# a"}, update: {policy: "# b"}}
  vault_mount: {create: {type: transit}}
  vault_auth: {create: {type: userpass}}
  vault_auth_app_role: {create: {approle_mount_path: approle}}
  vault_data: {create: {secret_mount_path: secret, data: '{"a":"1"}'}, update: {data: '{"a":"2"}'}}
