provider "apiary" {
  default_labels = { site = "north" }
}

# The server stores the keys of its notes in lower case.
resource "apiary_hive" "folded" {
  name   = "first"
  frames = 10
  labels = { queen = "marked" }
  notes  = { Colour = "white" }
}

# The server stores `read-write`.
resource "apiary_hive" "similar" {
  name   = "second"
  access = "read"
}

# Its bodies are paired by their schemas.
resource "apiary_smoker" "paired" {
  name = "tin"
  fuel = "pine"
}
