"""A destroy takes the frames of a hive only if Terraform manages them, or `force_destroy` is set."""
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


hive = lambda more="": f'resource "acme_hive" "h" {{\n name = "a"\n {more}\n}}\n'
FRAME = 'resource "acme_frame" "f" {\n name = "mine"\n hive_id = acme_hive.h.id\n}\n'

with Case(__file__) as case:
    case.serve(api)
    case.apply(hive() + FRAME)
    store["frames"]["theirs"] = {"id": "theirs", "name": "theirs", "hive_id": "h1"}
    for command in [["apply", "-replace=acme_hive.h"], ["destroy"]]:
        result = case.terraform(*command, "-auto-approve")
        assert result.returncode and "force_destroy" in result.stdout + result.stderr, result
        assert "theirs" in store["frames"], store
    assert list(store["frames"]) == ["theirs"], store

    case.requests.clear()
    case.apply(hive("force_destroy = true"))
    assert all(request.method == "GET" for request in case.requests), case.requests
    case.expect_empty_plan()
    result = case.terraform("destroy", "-auto-approve")
    assert store == {"hives": {}, "frames": {}}, result

    case.apply(hive() + FRAME)
    result = case.terraform("destroy", "-auto-approve")
    assert store == {"hives": {}, "frames": {}}, result
