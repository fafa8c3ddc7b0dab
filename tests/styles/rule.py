"""Checks the rule for the lines of `--fix`: a configuration that worked before them still works, every state of the server can
still be configured, and no import erases a value because of them.

Each check runs with the written mapping. One that fails runs again with the mapping from before, and breaks the rule if it passes then.
"""
import copy
import functools
import json
from collections.abc import Callable
from typing import Any

from api import Api
from harness import Case
from judge import FIRST, Lifecycle

CHILDREN = 5


class Adoption(Lifecycle):
    """Imports an object that is in use, and changes one of its values."""

    def adopt(self, values: dict[str, Any]) -> None:
        self.find_arguments()
        stored = self.kind.add(self.api.parent, children=CHILDREN, **values)
        expected = copy.deepcopy(stored)
        # Users cannot know a value that no read returns.
        configured = {role: value for role, value in values.items() if role in self.kind.shown}
        self.step = "import"
        self.apply_import(configured, stored)
        self.expect(stored, expected)
        self.plan("no-op")
        self.step = "update"
        change = {"size": stored["size"] + 1} if stored["size"] else {"mode": "ultra"}
        self.configure(configured | change)
        self.terraform("apply", "-auto-approve")
        self.expect(stored, expected | change)
        state = self.case.state()[f"{self.type}.it"]
        assert "load" not in state or float(state["load"]) == 100 * CHILDREN / stored["size"], f"the state has the load {state['load']}"

    def apply_import(self, values: dict[str, Any], stored: dict[str, Any]) -> None:
        failures = []
        for key in dict.fromkeys(str(stored[role]) for role in (self.kind.key_role, "id", "name")):
            self.configure(values, f'import {{\n  to = {self.type}.it\n  id = {json.dumps("/".join(filter(None, [self.api.parent, key])))}\n}}')
            try:
                return self.terraform("apply", "-auto-approve")
            except AssertionError as failure:
                failures.append(failure)
        raise failures[0]

    def expect(self, stored: dict[str, Any], expected: dict[str, Any]) -> None:
        changed = {role: stored[role] for role in expected if stored[role] != expected[role]}
        assert not changed, f"the server now has {changed}"


def states(api: Api) -> dict[str, dict[str, Any]]:
    found = {"a new object": {"name": "gamma"}, "an object with all values": FIRST | {"name": "delta"}}
    if api.subject.schemas["size"].get("nullable"):
        found["an object with null"] = {"name": "epsilon", "size": None}
    return found


def failure_of(case: Case, api: Api, check: Callable[[Adoption], None]) -> str | None:
    """Runs the check with an empty state, and removes its objects."""
    (case.dir / "terraform.tfstate").unlink(missing_ok=True)
    adoption = Adoption(case, api)
    try:
        check(adoption)
        return None
    except AssertionError as failure:
        return f"{adoption.step}: " + " ".join(str(failure).split())
    finally:
        for one in adoption.ours():
            api.subject.remove(one)


def violations(case: Case, api: Api, mapping_before: str | None, has_lifecycle_failed: bool) -> list[str]:
    checks = {name: functools.partial(Adoption.adopt, values=values) for name, values in states(api).items()}
    if has_lifecycle_failed:
        checks["the lifecycle"] = Lifecycle.run
    failures = {name: failure for name, check in checks.items() if (failure := failure_of(case, api, check))}
    mapping = case.dir / "mapping.yaml"
    if not failures or not mapping.exists():
        return []
    written = mapping.read_text()
    case.stop_preview()
    if mapping_before is None:
        mapping.unlink()
    else:
        mapping.write_text(mapping_before)
    broken = [f"{name}, {failure}" for name, failure in failures.items() if not failure_of(case, api, checks[name])]
    mapping.write_text(written)
    return broken
