"""The server makes each writer a reader too. With one line that uses neither `$plan` nor `$prior`, that is no diff and no warning, also after an import, and another reader is drift."""
from harness import Case

crate = {"id": "1"}
HCL = 'resource "acme_crate" "c" {\n name = "a"\n access = { readers = [1], writers = [%s] }\n}'


def api(request):
    crate.update(request.json or {})
    access = crate["access"]
    access["readers"] = sorted({*access["readers"], *access["writers"]})
    return 201 if request.method == "POST" else 200, crate


with Case(__file__) as case:
    mapping = case.dir / "mapping.yaml"
    assert mapping.exists() and "$p" not in mapping.read_text(), "this needs a mapping without `$plan` and `$prior`"
    case.serve(api)
    for writers, readers in [("2", [1, 2]), ("3", [1, 3]), ("", [1]), ("2", [1, 2])]:
        result = case.apply(HCL % writers)
        assert crate["access"]["readers"] == readers and "Warning" not in result.stdout, (crate, result.stdout)
        case.expect_empty_plan()

    (case.dir / "terraform.tfstate").unlink()
    result = case.apply(HCL % "2" + '\nimport {\n to = acme_crate.c\n id = "1"\n}')
    assert "0 changed" in result.stdout and "Warning" not in result.stdout, result.stdout
    case.expect_empty_plan()

    crate["access"]["readers"].append(7)
    assert case.terraform("plan", "-detailed-exitcode").returncode == 2, "another reader is no drift"
