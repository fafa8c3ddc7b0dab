"""`--fix` writes `cascades_to` for a parent whose delete takes its child, and the next run passes with that line."""
import itertools

from harness import Case

store, numbers = {"hives": {}, "frames": {}}, itertools.count(1)


def api(request):
    kind, _, key = request.path.strip("/").partition("/")
    objects = store[kind]
    if request.method == "POST":
        key = f"{kind[0]}{next(numbers)}"
    elif not key:
        return 200, list(objects.values())
    elif key not in objects:
        return 404, {"message": f"no such {kind[:-1]}"}
    if request.method == "DELETE":
        del objects[key]
        store["frames"] = {name: frame for name, frame in store["frames"].items() if frame["hive_id"] != key}
        return 204, None
    if request.method != "GET":
        objects[key] = {**request.json, "id": key}
    return 200, objects[key]


with Case(__file__) as case:
    case.serve(api)
    result = case.gen("test", "--live", case.url, "--yes", "--fix")
    mapping = (case.dir / "mapping.yaml").read_text()
    assert result.returncode == 0 and "cascades_to" in mapping, (mapping, result)
    result = case.gen("test", "--live", case.url, "--yes", "--fix")
    assert result.returncode == 0 and (case.dir / "mapping.yaml").read_text() == mapping, result
    assert store == {"hives": {}, "frames": {}}, store
