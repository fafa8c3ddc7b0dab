"""A PUT that is titled as an update is no create while a POST takes and returns the same object, whatever the POST's path is."""
from harness import Case

with Case(__file__) as case:
    requests = case.gen("explain", "kiln", "--requests").stdout
    assert "POST /kiln-setup/new" in requests, requests
