# The server stores `admin-readonly`.
resource "dairy_vat" "similar" {
  name = "similar"
  role = "admin"
}

# The server stores `brie-ripened`, which is sensitive.
resource "dairy_vat" "secret" {
  name   = "secret"
  recipe = "brie"
}

# It was created with `read-write`, which the server kept in the update.
resource "dairy_vat" "kept" {
  name = "kept"
  role = "read"
}

# The server adds the keeper `owner` and the port 22.
resource "dairy_vat" "added" {
  name    = "added"
  keepers = ["ada"]
  valves  = [{ port = 443 }]
}

# It was created with the pin `1111`.
resource "dairy_vat" "automatic" {
  name = "automatic"
  pin  = "2222"
}

# It was created with the pin `3333` and the version 6.
resource "dairy_vat" "configured" {
  name        = "configured"
  pin         = "4444"
  pin_version = 7
}
