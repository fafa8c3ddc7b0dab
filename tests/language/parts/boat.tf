resource "harbour_boat" "ferry" {
  name = "Ferry"
}
