name: kubernetes
authentication: {auth: {token: {scheme: BearerToken, prefix: "Bearer "}}, tls: [ca_certificate]}
provider: ca_certificate = file("$CA_FILE")
unrelated: ["/apis/*.io/**", "/apis/autoscaling/**", "/apis/batch/**", "*pod*", "*_set*", "*replication*", "*watch*", "*volume*"]
setup:
  - POST /api/v1/namespaces {"metadata":{"name":"home"}}
objects:
  namespace:
    path: /api/v1/namespaces/alpha
    import: alpha
    always: {with: ""}
    create: {with: 'metadata = { name = "alpha", labels = { a = "1" }, annotations = { b = "1" } }', has: {/metadata/labels/a: "1"}}
    update: {with: 'metadata = { name = "alpha", labels = { a = "2" }, annotations = { b = "1" } }', has: {/metadata/labels/a: "2", /metadata/annotations/b: "1"}}
    remove: {with: 'metadata = { name = "alpha", labels = { a = "2" } }', has: {/metadata/labels/a: "2", /metadata/annotations: null}}
    drift: PUT /api/v1/namespaces/alpha {"metadata":{"name":"alpha","labels":{"a":"x"}}}
  config_map:
    path: /api/v1/namespaces/home/configmaps/beta
    import: home/beta
    always: {with: namespace = "home"}
    create: {with: "metadata = { name = \"beta\", labels = { b = \"1\" } }\ndata = { a = \"1\", c = \"1\" }", has: {/data/a: "1"}}
    update: {with: "metadata = { name = \"beta\", labels = { b = \"1\" } }\ndata = { a = \"2\" }", has: {/data: {a: "2"}, /metadata/labels/b: "1"}}
    remove: {with: "metadata = { name = \"beta\" }\ndata = { a = \"2\" }", has: {/data: {a: "2"}, /metadata/labels: null}}
    drift: PUT /api/v1/namespaces/home/configmaps/beta {"metadata":{"name":"beta"},"data":{"a":"x"}}
  secret:
    path: /api/v1/namespaces/home/secrets/gamma
    import: home/gamma
    always: {with: namespace = "home", has: {/type: Opaque}}
    create: {with: "metadata = { name = \"gamma\", labels = { b = \"1\" } }\ndata = { a = \"MQ==\" }", has: {/data/a: MQ==}}
    update: {with: "metadata = { name = \"gamma\", labels = { b = \"1\" } }\ndata = { a = \"Mg==\" }", has: {/data/a: Mg==, /metadata/labels/b: "1"}}
    remove: {with: "metadata = { name = \"gamma\" }\ndata = { a = \"Mg==\" }", has: {/data/a: Mg==, /metadata/labels: null}}
    drift: PUT /api/v1/namespaces/home/secrets/gamma {"metadata":{"name":"gamma"},"data":{"a":"eA=="}}
  service_account:
    path: /api/v1/namespaces/home/serviceaccounts/delta
    import: home/delta
    always: {with: "namespace = \"home\"\nmetadata = { name = \"delta\" }"}
    create: {with: "automount_service_account_token = true\nimage_pull_secrets = [{ name = \"a\" }]", has: {/automountServiceAccountToken: true}}
    update: {with: "automount_service_account_token = false\nimage_pull_secrets = [{ name = \"a\" }]", has: {/automountServiceAccountToken: false, /imagePullSecrets/0/name: a}}
    remove: {with: automount_service_account_token = false, has: {/automountServiceAccountToken: false, /imagePullSecrets: null}}
    drift: PUT /api/v1/namespaces/home/serviceaccounts/delta {"metadata":{"name":"delta"},"automountServiceAccountToken":true}
  service:
    path: /api/v1/namespaces/home/services/epsilon
    import: home/epsilon
    always: {with: "namespace = \"home\"\nmetadata = { name = \"epsilon\" }", has: {/spec/ports/0/targetPort: 8080}}
    create: {with: 'spec = { ports = [{ port = 80, target_port = 8080 }], selector = { app = "a" } }', has: {/spec/ports/0/port: 80}}
    update: {with: 'spec = { ports = [{ port = 81, target_port = 8080 }], selector = { app = "a" } }', has: {/spec/ports/0/port: 81, /spec/selector/app: a}}
    remove: {with: 'spec = { ports = [{ port = 81, target_port = 8080 }] }', has: {/spec/ports/0/port: 81, /spec/selector: null}}
    drift: PUT /api/v1/namespaces/home/services/epsilon {"metadata":{"name":"epsilon"},"spec":{"ports":[{"port":99,"targetPort":8080}]}}
  deployment:
    path: /apis/apps/v1/namespaces/home/deployments/zeta
    import: home/zeta
    always: {with: "namespace = \"home\"\nmetadata = { name = \"zeta\" }"}
    create:
      with: |
        spec = { replicas = 1, selector = { match_labels = { app = "z" } }, template = { metadata = { labels = { app = "z" } },
          spec = { containers = [{ name = "z", image = "z:1", env = [{ name = "A", value = "1" }] }] } } }
      has: {/spec/replicas: 1}
    update:
      with: |
        spec = { replicas = 2, selector = { match_labels = { app = "z" } }, template = { metadata = { labels = { app = "z" } },
          spec = { containers = [{ name = "z", image = "z:2", env = [{ name = "A", value = "1" }] }] } } }
      has: {/spec/replicas: 2, /spec/template/spec/containers/0/image: "z:2", /spec/template/spec/containers/0/env/0/value: "1"}
    remove:
      with: |
        spec = { replicas = 2, selector = { match_labels = { app = "z" } }, template = { metadata = { labels = { app = "z" } },
          spec = { containers = [{ name = "z", image = "z:2" }] } } }
      has: {/spec/replicas: 2, /spec/template/spec/containers/0/env: null}
    drift: PUT /apis/apps/v1/namespaces/home/deployments/zeta/scale {"metadata":{"name":"zeta","namespace":"home"},"spec":{"replicas":5}}
not_clean:
  inferred: {}
  mapped: {}
