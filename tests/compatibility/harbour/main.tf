terraform {
  required_providers {
    harbour = { source = "example.com/test/harbour" }
  }
}

# The server lowercases the name, sorts the services, hashes the password, and adds a note, a label, a fender and its
# material. It chose a depth of 5 before one was configured.
resource "harbour_berth" "normalised" {
  name     = "North"
  depth    = 12
  services = ["water", "power", "fuel"]
  labels   = { team = "blue" }
  fenders  = [{ side = "port" }]
  password = "example"
  pin      = "1234"
}

# Imported, and never written.
resource "harbour_berth" "imported" {
  name     = "south"
  services = ["power", "water"]
}

# An update of the name blanked the colour, and the provider repaired it.
resource "harbour_buoy" "blanked" {
  name   = "second"
  colour = "red"
}

# The server did not store a `light`, which was then removed here.
resource "harbour_buoy" "mismatched" {
  name = "dark"
}

resource "harbour_crane" "blocks" {
  name = "tall"

  boom {
    paint = "yellow"

    hoist {
      tonnes = 40
    }
    hoist {
      tonnes = 5
    }
  }

  shift {
    day = "monday"
  }

  owner {
    email = "owner@example.com"
  }

  timeouts {
    create = "1m"
  }
}

resource "harbour_settings" "imported" {
  motto = "Fair winds"
}

# Terraform was interrupted while it waited for an update of each tug. Only the first was refreshed afterwards.
resource "harbour_tug" "resumed" {
  name = "resumed"
}

resource "harbour_tug" "interrupted" {
  name = "interrupted"
}
