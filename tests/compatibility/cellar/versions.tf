terraform {
  required_providers {
    cellar = {
      source  = "example.com/test/cellar"
      version = "0.0.1186966"
    }
  }
}
