# Its secrets are all in twins. The server has since reversed its valves.
resource "vineyard_press" "twins" {
  name                = "twins"
  password_wo         = "first"
  password_wo_version = 1
  valves = {
    80  = { token_wo = "second", token_wo_version = 1 }
    443 = { token_wo = "third", token_wo_version = 1 }
  }
  sensors = [
    { label = "in", secret_wo = "fourth", secret_wo_version = 1 },
    { label = "out", secret_wo = "fifth", secret_wo_version = 1 },
  ]
}

# Its elements use both spellings.
resource "vineyard_press" "mixed" {
  name     = "mixed"
  password = "first"
  valves = {
    80  = { token = "second" }
    443 = { token_wo = "third", token_wo_version = 1 }
  }
}

# It was imported with the valves in the order 443, 80, and then got its secrets.
resource "vineyard_press" "imported" {
  name                = "imported"
  password_wo         = "first"
  password_wo_version = 1
  valves = {
    80  = { token_wo = "second", token_wo_version = 1 }
    443 = { token_wo = "third", token_wo_version = 1 }
  }
}
