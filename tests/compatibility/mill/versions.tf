terraform {
  required_providers {
    mill = {
      source  = "example.com/test/mill"
      version = "0.0.2858461"
    }
  }
}
