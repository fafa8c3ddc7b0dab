terraform {
  required_providers {
    bakery = {
      source  = "example.com/test/bakery"
      version = "0.0.1103616"
    }
  }
}
