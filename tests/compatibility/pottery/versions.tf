terraform {
  required_providers {
    pottery = {
      source  = "example.com/test/pottery"
      version = "0.0.1954435"
    }
  }
}
