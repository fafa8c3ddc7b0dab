"""Twins take ephemeral values, also in a list. A full update repeats a value that was sent, and stops for another."""
import base64
import json

from harness import Case

crate = {}


def answer(request):
    if request.method in ("POST", "PUT"):
        crate.clear()
        crate.update(request.json, id="c1")
    return (204, None) if request.method == "DELETE" else (201 if request.method == "POST" else 200, crate)


def config(name: str, version: int) -> str:
    return f"""
    variable "secret" {{ ephemeral = true }}
    resource "acme_crate" "c" {{
      name = "{name}"
      least = 1
      most = 2
      password_wo = "crate-${{var.secret}}"
      password_wo_version = {version}
      users = [
        {{ name = "ann", password_wo = "ann-${{var.secret}}", password_wo_version = {version} }},
        {{ name = "bob", password = "stored" }},
      ]
    }}"""


def passwords() -> list[str]:
    return [crate["password"], *(user["password"] for user in crate["users"])]


def expect_no_leak(case: Case) -> None:
    text = (case.dir / "terraform.tfstate").read_text()
    private = base64.b64decode(json.loads(text)["resources"][0]["instances"][0]["private"]).decode()
    log = (case.dir / "preview.log").read_text() + (case.dir / "terraform.log").read_text()
    assert "sesame" not in text + private + log, "a write-only value has leaked"


with Case(__file__) as case:
    case.serve(answer)
    case.env.update(TF_VAR_secret="sesame1", TF_LOG_PROVIDER="TRACE", TF_LOG_PATH=str(case.dir / "terraform.log"))
    case.apply(config("a", 1))
    case.apply(config("b", 1))
    assert passwords() == ["crate-sesame1", "ann-sesame1", "stored"], crate

    case.env["TF_VAR_secret"] = "sesame2"
    case.expect_empty_plan()
    case.configure(config("c", 1))
    plan = case.terraform("plan")
    assert plan.returncode != 0 and "password_wo_version" in plan.stderr and "sesame" not in plan.stderr, plan.stderr
    case.apply(config("c", 2))
    assert passwords() == ["crate-sesame2", "ann-sesame2", "stored"], crate
    expect_no_leak(case)

    (case.dir / "terraform.tfstate").unlink()
    case.apply(config("c", 2) + '\nimport {\nto = acme_crate.c\nid = "c1"\n}')
    case.expect_empty_plan()
    expect_no_leak(case)
    assert [request.method for request in case.requests].count("POST") == 1
    case.destroy()
