"""`soft_delete` sees the value that the resource's `from` expression derives from the read alone."""
from harness import Case

kiln = {"id": "k1", "name": "big", "phase": "firing"}

with Case(__file__) as case:
    case.serve(lambda request: (201 if request.method == "POST" else 200, kiln))
    case.apply('resource "acme_kiln" "k" { name = "big" }')
    kiln["phase"] = "cold"
    refreshed = case.terraform("apply", "-refresh-only", "-auto-approve")
    assert refreshed.returncode == 0, refreshed.stderr
    assert not case.state(), f"the state keeps an object that has the mark of deletion: {case.state()}"
