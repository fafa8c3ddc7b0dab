terraform {
  required_providers {
    brewery = {
      source  = "example.com/test/brewery"
      version = "0.0.1599316"
    }
  }
}
