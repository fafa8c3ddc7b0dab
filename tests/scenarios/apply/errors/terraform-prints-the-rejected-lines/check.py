"""Terraform prints the lines of each rejected argument and no others, and does not crash on a map with a number as a key."""
import json

from harness import Case

CONFIGURATION = """resource "acme_crate" "c" {
  name = "a"
  labels = {
    env  = "b"
    team = "c"
  }
  ports = { 80 = "d", http = "e" }
  owner = {
    email = "f"
    name  = "g"
  }
  steps = [
    { name = "h" },
    { name = "i" },
  ]
}"""
ERRORS = {"labels": {"team": ["no"]}, "ports": {"http": ["no"]}, "owner": {"name": ["no"]}, "steps": [{}, {"name": ["no"]}]}

with Case(__file__) as case:
    case.serve(lambda _: (400, ERRORS))
    case.configure(CONFIGURATION)
    events = map(json.loads, case.terraform("apply", "-auto-approve", "-json").stdout.splitlines())
    printed = sorted(event["diagnostic"]["snippet"]["code"].strip() for event in events if "diagnostic" in event)
    assert printed == ['name  = "g"', 'ports = { 80 = "d", http = "e" }', 'team = "c"', '{ name = "i" },'], printed
