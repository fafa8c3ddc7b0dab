"""`--fix` writes `cascades_to` for a type whose delete takes the objects of the same type below it."""
import itertools

from harness import Case

folders, numbers = {}, itertools.count(1)


def delete(key):
    del folders[key]
    for child in [name for name, folder in folders.items() if folder["parent_id"] == key]:
        delete(child)


def api(request):
    key = request.path.strip("/").partition("/")[2]
    if request.method == "POST":
        key = f"f{next(numbers)}"
    elif not key:
        return 200, list(folders.values())
    elif key not in folders:
        return 404, {"message": "no such folder"}
    if request.method == "DELETE":
        delete(key)
        return 204, None
    if request.method != "GET":
        folders[key] = {"parent_id": None, **request.json, "id": key}
    return 201 if request.method == "POST" else 200, folders[key]


with Case(__file__) as case:
    case.serve(api)
    result = case.gen("test", "--live", case.url, "--yes", "--fix")
    mapping = (case.dir / "mapping.yaml").read_text()
    assert result.returncode == 0 and "cascades_to" in mapping, (mapping, result)
    result = case.gen("test", "--live", case.url, "--yes", "--fix")
    assert result.returncode == 0 and (case.dir / "mapping.yaml").read_text() == mapping, result
    assert not folders, folders
