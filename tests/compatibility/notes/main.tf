terraform {
  required_providers {
    notes = { source = "example.com/test/notes" }
  }
}

provider "notes" {
  folder = "."
}

resource "notes_note" "first" {
  title = "first"
  text  = "Hello."
}
