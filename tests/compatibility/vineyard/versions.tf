terraform {
  required_providers {
    vineyard = {
      source  = "example.com/test/vineyard"
      version = "0.0.1272909"
    }
  }
}
