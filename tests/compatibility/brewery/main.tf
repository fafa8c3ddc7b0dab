# The server added the valve "safety" and chose 90 seconds of rest. The tank was filled in an update.
resource "brewery_tank" "copper" {
  name   = "copper"
  label  = "Köln Nord"
  level  = "full"
  valves = ["inlet"]
}
