terraform {
  required_providers {
    apiary = {
      source  = "example.com/test/apiary"
      version = "0.0.2297428"
    }
  }
}
