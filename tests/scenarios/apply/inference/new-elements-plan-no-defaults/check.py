"""The plan of 20 new elements has their ids as known after apply, and none of their defaults. The apply, a refresh and an import then show no change."""
from harness import Case

DEFAULTS = {"owner": None, "tags": [], "kind": 1, "retries": 3, "notifies": True,
            "clears_tags": False, "clears_owner": False, "clears_notes": False, "clears_fields": False}
routine = {"id": 1}


def api(request):
    routine.update(request.json or {})
    routine["steps"] = [{**DEFAULTS, **step, "id": number} for number, step in enumerate(routine["steps"], 1)]
    return 201 if request.method == "POST" else 200, routine


steps = ", ".join(f'{{ title = "step {number}" }}' for number in range(20))

with Case(__file__) as case:
    case.serve(api)
    output = case.apply(f'resource "acme_routine" "r" {{\n name = "a"\n steps = [{steps}]\n}}').stdout
    plan = output[output.index("  + resource"):output.index("Plan:")].strip().splitlines()
    unknown = {line.split()[1] for line in plan if "(known after apply)" in line}
    assert unknown == {"id"} and len(plan) == 6 + 20 * 4, (len(plan), unknown)
    case.expect_empty_plan()
    applied = case.state()
    assert case.terraform("apply", "-refresh-only", "-auto-approve").returncode == 0
    assert case.state() == applied, case.state()

    assert case.run("terraform", "state", "rm", "acme_routine.r").returncode == 0
    assert case.terraform("import", "acme_routine.r", "1").returncode == 0
    case.expect_empty_plan()
