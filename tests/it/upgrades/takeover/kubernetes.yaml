version: 3.1.0
identities: true
official: |
  host = "$BASE_URL"
  token = "$TOKEN"
  cluster_ca_certificate = file("$CA_FILE")
generated: |
  endpoint = "$BASE_URL"
  token = "$TOKEN"
  ca_certificate = file("$CA_FILE")
# All that is added to the draft: what the document omits or gets wrong.
edits:
  provider: {auth: {token: {scheme: BearerToken, prefix: "Bearer "}}, tls: [ca_certificate]}
steps:
  - replace: {first: second, "8080": "9090"}
    server:
      /api/v1/namespaces/alpha: {/metadata/labels/stage: second, /spec/finalizers: [kubernetes]}
      /api/v1/namespaces/alpha/configmaps/beta: {/data: {a: second, b: kept}, /metadata/annotations: {note: kept}}
      /api/v1/namespaces/alpha/services/web: {/spec/selector: {app: second}, /spec/ports/1/targetPort: 9090}
  - remove: [labels, annotations, selector]
    replace: {', b = "kept"': "", ", https = 443": ""}
    server:
      /api/v1/namespaces/alpha: {/metadata/labels: {kubernetes.io/metadata.name: alpha}}
      /api/v1/namespaces/alpha/configmaps/beta: {/data: {a: second}, /metadata/annotations: null}
      /api/v1/namespaces/alpha/services/web: {/spec/selector: null, /spec/ports/0/port: 80, /spec/ports/1: null}
beside:
  edits:
    provider: {beside: {arguments: {endpoint: [host, "env:KUBE_HOST"], ca_certificate: cluster_ca_certificate}}}
    resources: {account: {at: "/api/v1/namespaces/{namespace}/serviceaccounts"}}
  old: |
    output "function" {
      value = provider::kubernetes::manifest_decode("apiVersion: v1\nkind: Namespace\nmetadata: {name: a}").kind
    }
  moves: [{config_map_v1: sdkv2}]
  new: |
    resource "kubernetes_account" "it" {
      namespace = kubernetes_namespace_v1.it.id
      metadata  = { name = "new" }
    }
  path: /api/v1/namespaces/alpha/serviceaccounts/new
