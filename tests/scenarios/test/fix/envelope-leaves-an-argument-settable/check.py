"""`--fix` finds the envelope of a read without a schema, and the argument `uuid` can still be configured."""
import itertools
import uuid

from harness import Case

silos, ids = {}, itertools.count(1)


def answer(request):
    if request.method == "POST":
        key = next(ids)
        silos[str(key)] = {"id": key, "uuid": str(uuid.uuid4()), "note": None} | request.json
        return 200, {"id": key, "result": request.json}
    key = request.path.removeprefix("/silos/")
    if key not in silos:
        return 404, {"message": "no such silo"}
    if request.method == "DELETE":
        del silos[key]
        return 204, None
    if request.method == "PUT":
        silos[key] |= request.json
    return 200, {"id": int(key), "result": request.json if request.method == "PUT" else silos[key]}


with Case(__file__) as case:
    case.serve(answer)
    result = case.gen("test", "--live", case.url, "--fix", "--yes")
    mapping = (case.dir / "mapping.yaml").read_text()
    assert "unwrap: result" in mapping, result.stdout + result.stderr
    chosen = "5f0c2a52-7a4e-4c0b-9d53-0d1f6f0c8e11"
    case.apply(f'resource "acme_silo" "s" {{\n name = "north"\n uuid = "{chosen}"\n}}')
    assert [silo["uuid"] for silo in silos.values()] == [chosen], silos
    case.expect_empty_plan()
