resource "pottery_glaze" "celadon" {
  name   = "celadon"
  colour = "green"
}

# Its create timed out while the job was running, so it has no id yet.
resource "pottery_kiln" "interrupted" {
  name = "interrupted"
}
