terraform {
  required_providers {
    depot = { source = "example.com/test/depot" }
  }
}

# The server has values for `cooled`, `note` and `door.width`, which are not set here.
resource "depot_locker" "created" {
  name = "first"
  size = 3
  tags = ["a", "b"]
  door = { colour = "red" }
  pin  = "1234"
}

resource "depot_locker" "imported" {
  name = "second"
}

resource "depot_label" "hooked" {
  text = "fragile"
}

resource "depot_settings" "imported" {
  motto = "On time"
}

# Terraform was interrupted while it waited for each van. Only the first was refreshed afterwards.
resource "depot_van" "resumed" {
  name = "resumed"
}

resource "depot_van" "interrupted" {
  name = "interrupted"
}
