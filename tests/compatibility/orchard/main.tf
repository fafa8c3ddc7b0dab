terraform {
  required_providers {
    orchard = { source = "example.com/test/orchard" }
  }
}

# The server stored another soil, and has a member that the document lacks.
resource "orchard_tree" "substituted" {
  name = "apple"
  soil = "any"
}

# Imported, and then updated. The server never returns its password.
resource "orchard_tree" "imported" {
  name = "pear"
}

# The response to an update of the name was lost.
resource "orchard_tree" "unanswered" {
  name = "plum"
}

# Created last, and never refreshed.
resource "orchard_ladder" "unread" {
  name  = "long"
  rungs = 12
}
