"""`gen import` takes the chosen objects that a real state lacks, and their updates keep an ignored label."""
import re
from typing import Any

from harness import Case, Request

Site = dict[str, Any]
USER = {"login": "x", "version": 2, "kind": "local", "admin": False}
DEFAULTS = {"ttl": 1.5, "zones": ["a"]}
sites: dict[int, Site] = {
    1: {**DEFAULTS, "id": 1, "name": "prod-a", "users": [USER]},
    2: {**DEFAULTS, "id": 2, "name": "test-b", "users": [USER]},
}


def shown(site: Site) -> Site:
    users = [{key: value for key, value in user.items() if key != "password"} for user in site["users"]]
    return {**site, "users": users}


def answer(request: Request) -> tuple[int, Any]:
    if (request.method, request.path) == ("GET", "/sites"):
        return 200, [shown(site) for site in sites.values()]
    key = max(sites) + 1 if request.method == "POST" else int(request.path.split("/")[2])
    if request.method in ("POST", "PUT"):
        sites[key] = {**DEFAULTS, **request.json, "id": key}
    return 200, shown(sites[key])


with Case(__file__) as case:
    case.serve(answer)
    case.env["ACME_ENDPOINT"] = case.url
    case.provider_block = 'ignore_labels = { key_prefixes = ["scan/"] }'
    own = 'resource "acme_site" "prod_a" {\n name = "prod-c"\n users = [{ login = "u", password = "p" }]\n}\n'
    case.apply(own)

    result = case.gen("import", "--where", "name=prod-*", "--state", "terraform.tfstate", "--out", "found")
    assert result.returncode == 0, result.stdout + result.stderr
    found = "".join(file.read_text() for file in (case.dir / "found").glob("*.tf") if file.name != "provider.tf")
    assert re.findall(r'resource "acme_site" "(\w+)"', found) == ["prod_a_2"] and "ttl" not in found, found
    case.env.update({"TF_VAR_" + name: "thin" for name in re.findall(r'variable "(\w+)"', found)})
    case.apply(own + found)

    sites[1]["metadata"] = {"labels": {"scan/at": "noon"}}
    case.expect_empty_plan()
    case.apply(own + found.replace('"prod-a"', '"prod-z"'))
    case.expect_empty_plan()
    assert (sites[1]["name"], sites[1]["users"][0]["password"]) == ("prod-z", "thin"), sites[1]
    assert sites[1]["metadata"] == {"labels": {"scan/at": "noon"}}, sites[1]
