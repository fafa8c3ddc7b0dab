"""Checks the rule for the lines of `--fix`: a configuration that worked before them still works, every state of the server can
still be configured, and no import erases a value because of them.

Each check runs with the written mapping. One that fails runs again with the mapping from before, and breaks the rule if it passes then.
So does a plan that changes an imported value which the configuration omits, if the provider has read and kept that value before,
although it could update the object.
"""
import copy
import functools
import json
from collections.abc import Callable
from typing import Any

from api import Api
from harness import Case
from judge import FIRST, Lifecycle, at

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

    def import_blocks(self, stored: dict[str, Any]) -> list[str]:
        keys = dict.fromkeys(str(stored[role]) for role in (self.kind.key_role, "id", "name"))
        return [f'import {{\n  to = {self.type}.it\n  id = {json.dumps("/".join(filter(None, [self.api.parent, key])))}\n}}' for key in keys]

    def planned_import(self, values: dict[str, Any]) -> dict[str, Any] | None:
        """Plans the import of an object without a default value, whose configuration has only the name and `values`."""
        self.find_arguments()
        stored = self.kind.add(self.api.parent, **FIRST | {"name": "zeta", "flag": not self.kind.defaults["flag"]})
        for block in self.import_blocks(stored):
            self.configure({"name": "zeta"} | values, block)
            if self.case.terraform("plan", "-out=plan").returncode == 0:
                return json.loads(self.case.terraform("show", "-json", "plan").stdout)["resource_changes"][0]["change"]
        return None

    def kept_roles(self) -> set[str]:
        """The values that an import reads, and that its plan leaves. A state with the default has not read the value."""
        if not (change := self.planned_import({})):
            return set()
        values = {role: [at(change[side], self.paths[role][0]) for side in ("before", "after")] for role in self.kind.defaults}
        return {role for role, (before, after) in values.items() if before not in (None, self.kind.defaults[role]) and before == after}

    def require_update(self) -> None:
        change = self.planned_import({"size": FIRST["size"] + 1})
        assert not change or "delete" not in change["actions"], "a change replaces the object"

    def apply_import(self, values: dict[str, Any], stored: dict[str, Any]) -> None:
        failures = []
        for block in self.import_blocks(stored):
            self.configure(values, block)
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


def kept_after_import(case: Case, api: Api) -> set[str]:
    kept: set[str] = set()
    failure_of(case, api, lambda adoption: kept.update(adoption.kept_roles()))
    return kept


def violations(case: Case, api: Api, mapping_before: str | None, has_lifecycle_failed: bool) -> list[str]:
    checks = {name: functools.partial(Adoption.adopt, values=values) for name, values in states(api).items()}
    if has_lifecycle_failed:
        checks["the lifecycle"] = Lifecycle.run
    failures = {name: failure for name, check in checks.items() if (failure := failure_of(case, api, check))}
    mapping = case.dir / "mapping.yaml"
    if not mapping.exists() or mapping.read_text() == mapping_before:
        return []
    written, kept = mapping.read_text(), kept_after_import(case, api)
    case.stop_preview()
    if mapping_before is None:
        mapping.unlink()
    else:
        mapping.write_text(mapping_before)
    broken = [f"{name}, {failure}" for name, failure in failures.items() if not failure_of(case, api, checks[name])]
    changed = kept_after_import(case, api) - kept
    if changed and not failure_of(case, api, Adoption.require_update):
        broken += [f"an import without `{role}`, whose plan now changes it" for role in sorted(changed)]
    mapping.write_text(written)
    return broken
