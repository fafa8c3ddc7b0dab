name: gitea
authentication: {auth: {token: {scheme: AuthorizationHeaderToken, prefix: "token "}}}
setup:
  - POST /orgs {"username":"home"}
  - POST /orgs/home/repos {"name":"base","auto_init":true}
objects:
  organization:
    path: /orgs/alpha
    import: alpha
    always: {with: "username = \"alpha\"\nfull_name = \"Alpha\"", has: {/full_name: Alpha}}
    create: {with: "description = \"a\"\nlocation = \"Oslo\"", has: {/description: a}}
    update: {with: "description = \"b\"\nlocation = \"Oslo\"", has: {/description: b, /location: Oslo}}
    remove: {with: description = "b", has: {/description: b, /location: ""}}
    drift: PATCH /orgs/alpha {"description":"x","full_name":"Alpha"}
  repository:
    path: /repos/home/beta
    import: home/beta
    always: {with: "owner = \"home\"\nname = \"beta\"\nprivate = true", has: {/private: true}}
    create: {with: "description = \"a\"\nwebsite = \"https://a.example\"", has: {/description: a, /website: "https://a.example"}}
    update: {with: "description = \"b\"\nwebsite = \"https://a.example\"", has: {/description: b}}
    remove: {with: description = "b", has: {/description: b, /website: ""}}
    drift: PATCH /repos/home/beta {"description":"x"}
  team:
    path: /teams/{id}
    import: "{id}"
    # With `units`, the server returns `none` whatever it is.
    unread: [permission]
    always:
      with: "org = \"home\"\nunits = [\"repo.code\", \"repo.issues\", \"repo.wiki\"]\npermission = \"read\""
      has: {/units: [repo.code, repo.issues, repo.wiki]}
    create: {with: "name = \"a\"\ndescription = \"a\"", has: {/name: a, /description: a}}
    update: {with: "name = \"b\"\ndescription = \"a\"", has: {/name: b, /description: a}}
    remove: {with: name = "b", has: {/name: b, /description: ""}}
    drift: PATCH /teams/{id} {"name":"x"}
  user:
    path: /users/ann
    delete: /admin/users/ann
    import: ann
    unread: [must_change_password, password]
    always:
      with: |
        username = "ann"
        login_name = "ann"
        source_id = 0
        email = "ann@example.com"
        password = "changeme-1234"
        must_change_password = false
      has: {/email: ann@example.com}
    create: {with: "full_name = \"A\"\nadmin = true", has: {/full_name: A, /is_admin: true}}
    update: {with: "full_name = \"B\"\nadmin = true", has: {/full_name: B, /is_admin: true}}
    remove: {with: full_name = "B", has: {/full_name: B, /is_admin: false}}
    drift: PATCH /admin/users/ann {"login_name":"ann","source_id":0,"full_name":"X"}
  repository_hook:
    path: /repos/home/base/hooks/{id}
    import: home/base/{id}
    always:
      with: |
        owner = "home"
        repo = "base"
        type = "gitea"
        config = { url = "http://127.0.0.1:1/", content_type = "json" }
        events = ["push", "create", "delete"]
      has: {/config/content_type: json, /events: [create, delete, push]}
    create: {with: "branch_filter = \"a\"\nactive = true", has: {/branch_filter: a, /active: true}}
    update: {with: "branch_filter = \"b\"\nactive = true", has: {/branch_filter: b, /active: true}}
    remove: {with: branch_filter = "b", has: {/branch_filter: b, /active: false}}
    drift: PATCH /repos/home/base/hooks/{id} {"branch_filter":"x","events":["push","create","delete"]}
  repository_branch_protection:
    path: /repos/home/base/branch_protections/main
    import: home/base/main
    always: {with: "owner = \"home\"\nrepo = \"base\"\nrule_name = \"main\"\nenable_push = true", has: {/enable_push: true}}
    create: {with: "required_approvals = 1\nprotected_file_patterns = \"*.lock\"", has: {/required_approvals: 1}}
    update: {with: "required_approvals = 2\nprotected_file_patterns = \"*.lock\"", has: {/required_approvals: 2, /protected_file_patterns: "*.lock"}}
    remove: {with: required_approvals = 2, has: {/required_approvals: 2, /protected_file_patterns: ""}}
    drift: PATCH /repos/home/base/branch_protections/main {"required_approvals":5}
not_clean:
  inferred:
    team: the server returns `none` for any `permission`, and derives `units_map`
  mapped: {}
