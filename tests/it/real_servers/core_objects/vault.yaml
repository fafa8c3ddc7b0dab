name: vault
authentication: {auth: {token: {env: VAULT_TOKEN}}}
objects:
  policy_acl:
    path: /sys/policies/acl/alpha
    import: alpha
    always: {with: name = "alpha"}
    create: {with: 'policy = "# a"', has: {/data/policy: "# a"}}
    update: {with: 'policy = "# b\n# c"', has: {/data/policy: "# b\n# c"}}
    remove: {with: 'policy = "# b"', has: {/data/policy: "# b"}}
    drift: 'POST /sys/policies/acl/alpha {"policy":"# x"}'
  mount:
    path: /sys/mounts/team/beta
    import: team/beta
    always: {with: "path = \"team/beta\"\ntype = \"transit\"", has: {/data/type: transit}}
    create: {with: description = "a", has: {/data/description: a}}
    update: {with: description = "b", has: {/data/description: b}}
    remove: {with: "", has: {/data/description: ""}}
    drift: POST /sys/mounts/team/beta/tune {"description":"x"}
  auth:
    path: /sys/auth/gamma
    import: gamma
    always: {with: "path = \"gamma\"\ntype = \"userpass\"", has: {/data/type: userpass}}
    create: {with: description = "a", has: {/data/description: a}}
    update: {with: description = "b", has: {/data/description: b}}
    remove: {with: "", has: {/data/description: ""}}
    drift: POST /sys/auth/gamma/tune {"description":"x"}
  auth_app_role:
    path: /auth/approle/role/delta
    import: approle/delta
    always: {with: "approle_mount_path = \"approle\"\nrole_name = \"delta\"\ntoken_ttl = \"1h\"", has: {/data/token_ttl: 3600}}
    create: {with: "secret_id_num_uses = 1\ntoken_policies = [\"b\", \"a\"]", has: {/data/secret_id_num_uses: 1}}
    update: {with: "secret_id_num_uses = 2\ntoken_policies = [\"b\", \"a\"]", has: {/data/secret_id_num_uses: 2, /data/token_policies: [a, b]}}
    remove: {with: secret_id_num_uses = 2, has: {/data/secret_id_num_uses: 2, /data/token_policies: []}}
    drift: POST /auth/approle/role/delta {"secret_id_num_uses":5}
  data:
    path: /secret/data/app/epsilon
    import: secret/app/epsilon
    always: {with: "secret_mount_path = \"secret\"\npath = \"app/epsilon\""}
    create: {with: 'data = jsonencode({ a = "1", b = "1" })', has: {/data/data: {a: "1", b: "1"}}}
    update: {with: 'data = jsonencode({ a = "2", b = "1" })', has: {/data/data: {a: "2", b: "1"}}}
    remove: {with: 'data = jsonencode({ a = "2" })', has: {/data/data: {a: "2"}}}
    drift: POST /secret/data/app/epsilon {"data":{"a":"x"}}
  identity_group:
    path: /identity/group/id/{id}
    import: "{id}"
    always: {with: type = "internal", has: {/data/type: internal}}
    create: {with: "name = \"a\"\npolicies = [\"b\", \"a\"]", has: {/data/name: a}}
    update: {with: "name = \"b\"\npolicies = [\"b\", \"a\"]", has: {/data/name: b, /data/policies: [a, b]}}
    remove: {with: name = "b", has: {/data/name: b, /data/policies: []}}
    drift: POST /identity/group/id/{id} {"name":"x"}
not_clean:
  inferred:
    auth_app_role: the documented default of `token_type` is wrong, so an import plans to set it
  mapped: {}
