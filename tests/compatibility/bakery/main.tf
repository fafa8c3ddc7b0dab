# It was created as "new". The server set `fresh` then, and lowered it in the update of the name.
resource "bakery_loaf" "rye" {
  name     = "rye"
  grains   = ["rye", "spelt"]
  dough    = { weight = 2 }
  announce = true
}

# The second tray was added in an update.
resource "bakery_oven" "stone" {
  name  = "stone"
  trays = [{ label = "top", level = 1 }, { label = "bottom", level = 2 }]
}
