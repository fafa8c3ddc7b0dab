terraform {
  required_providers {
    dairy = {
      source  = "example.com/test/dairy"
      version = "0.0.1295872"
    }
  }
}
