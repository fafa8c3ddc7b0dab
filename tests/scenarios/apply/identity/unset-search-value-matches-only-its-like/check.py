"""If `find` compares a required and an unset argument, only an object that lacks the second too is a duplicate."""
from harness import Case

crates = {"c1": {"id": "c1", "fruit": "plum", "barcode": "4711"}, "c2": {"id": "c2", "fruit": "fig"}}


def answer(request):
    if request.method == "POST":
        key = f"c{len(crates) + 1}"
        crates[key] = dict(request.json, id=key)
        return 201, crates[key]
    if request.path == "/crates":
        return 200, list(crates.values())
    key = request.path.split("/")[-1]
    return (200, crates[key]) if key in crates else (404, {})


with Case(__file__) as case:
    case.serve(answer)
    case.configure('resource "acme_crate" "c" { fruit = "fig" }')
    assert case.terraform("apply", "-auto-approve").returncode != 0 and len(crates) == 2, "the duplicate was not refused"
    case.apply('resource "acme_crate" "c" { fruit = "plum" }')
    assert case.state()["acme_crate.c"]["id"] == "c3", case.state()
    case.expect_empty_plan()
