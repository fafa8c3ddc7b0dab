# The server stores `admin-readonly`.
resource "cellar_cask" "similar" {
  name = "similar"
  role = "admin"
}

# The server adds the keeper `owner`, which the next plan removes.
resource "cellar_cask" "added" {
  name    = "added"
  keepers = ["ada"]
}

# The server sets `climate`, and only a create can set `wood`.
resource "cellar_cask" "oak" {
  name = "oak"
  wood = "oak"
}

# It was imported, and then renamed by an update that left out its password.
resource "cellar_cask" "imported" {
  name = "renamed"
}

# The provider has no default for `vault`.
resource "cellar_tap" "unscoped" {
  name = "unscoped"
}

resource "cellar_door" "front" {
  name = "front"
}

resource "cellar_door_guest" "ada" {
  door_id = cellar_door.front.id
  name    = "ada"
}
