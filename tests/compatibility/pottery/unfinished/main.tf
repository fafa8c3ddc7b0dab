# The update of its password timed out while the job was running.
resource "pottery_kiln" "updating" {
  name     = "updating"
  password = "second"
}
