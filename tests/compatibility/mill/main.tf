resource "mill_stone" "granite" {
  name        = "granite"
  description = "coarse"
}

resource "mill_sack" "scoped" {
  name    = "scoped"
  team_id = "north"
}

# An update of its password has failed with 500, and the configuration has the first one again.
resource "mill_sack" "unconfirmed" {
  name     = "unconfirmed"
  password = "first"
}

# It was created by the first install, in which `pin` had no version. It has only been refreshed since.
resource "mill_sack" "untracked" {
  name = "untracked"
  pin  = "1234"
}

# They were imported with a `speed` other than the default.
resource "mill_settings" "imported" {
  sign = "new"
}
