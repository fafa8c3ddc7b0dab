resource "kubernetes_namespace_v1" "it" {
  metadata {
    name   = "alpha"
    labels = { stage = "first" }
  }
  timeouts {
    delete = "2m"
  }
}

resource "kubernetes_config_map_v1" "it" {
  metadata {
    name        = "beta"
    namespace   = kubernetes_namespace_v1.it.metadata[0].name
    annotations = { note = "kept" }
  }
  data = { a = "first", b = "kept" }
}

resource "kubernetes_service_v1" "it" {
  metadata {
    name      = "web"
    namespace = kubernetes_namespace_v1.it.id
  }
  spec {
    selector = { app = "first" }
    dynamic "port" {
      for_each = { http = 80, https = 443 }
      content {
        name        = port.key
        port        = port.value
        target_port = 8080
      }
    }
  }
}

output "ids" {
  value = [kubernetes_config_map_v1.it.id, kubernetes_service_v1.it.spec[0].cluster_ip, kubernetes_service_v1.it.status]
}
