"""Applies the rules of house.py, house_web.py and import_rules.py in tests/support/."""

import re
from functools import cache
from graphlib import CycleError, TopologicalSorter
from pkgutil import resolve_name

import pytest

from tests.support.house import PYTHON_RULES, ROOT, Rule, files, imports, within
from tests.support.house_web import WEB_RULES
from tests.support.import_rules import (
    IMPORT_RULES,
    INFRASTRUCTURE,
    MAY_IMPORT,
    SERVER_MAY_IMPORT,
    module_of,
)

RULES = (*PYTHON_RULES, *IMPORT_RULES, *WEB_RULES)


@cache
def tree() -> list[tuple[str, str]]:
    return list(files(""))


def name_of(rule: Rule) -> str:
    return rule.__name__


@pytest.mark.slow
@pytest.mark.parametrize("rule", RULES, ids=name_of)
def test_every_file_follows_the_rule(rule: Rule):
    assert "static/js/wire.js" in dict(tree())
    wrong = [sentence for name, text in tree() for sentence in rule(name, text)]
    assert not wrong, "\n".join(["", *wrong])


def test_the_table_of_imports_has_no_circle_and_every_folder_of_the_server():
    tuple(TopologicalSorter(MAY_IMPORT).static_order())
    packages = {module_of(name) for name, _ in tree() if name.endswith("/__init__.py")}
    folders = {one for one in packages if one.startswith("playground")} - MAY_IMPORT.keys()
    assert folders == {
        "playground.migrations",
        "playground.management.commands",
        "playground.features.rooms.model.game",
    }


def test_only_the_command_line_may_import_cli():
    importers = {row for row, allowed in MAY_IMPORT.items() if "protocols.frontends.cli" in allowed}
    assert importers == {"protocols.__main__"}
    assert "protocols.frontends.cli" not in SERVER_MAY_IMPORT


def test_the_infrastructure_may_import_only_infrastructure():
    rows = [row for row in MAY_IMPORT if within(row, "playground.infrastructure")]
    assert {other for row in rows for other in MAY_IMPORT[row]} <= INFRASTRUCTURE.keys()
    assert all(within(row, "playground.infrastructure") for row in INFRASTRUCTURE)


def test_the_server_uses_every_module_of_protocols_that_it_may_import():
    used = {
        module
        for name, text in tree()
        if name.startswith("playground/") and name.endswith(".py")
        for module in imports(text)
    }
    assert not [row for row in SERVER_MAY_IMPORT if not any(within(one, row) for one in used)]


def import_graph() -> dict[str, set[str]]:
    """Which module imports which other; the packages' own interfaces are left out."""
    sources = {
        module_of(name): text
        for name, text in tree()
        if name.startswith(("protocols/", "playground/"))
        and name.endswith(".py")
        and not name.endswith("__init__.py")
    }
    return {
        module: {
            target
            for used in imports(text)
            for target in (used, used.rpartition(".")[0])
            if target in sources
        }
        for module, text in sources.items()
    }


@pytest.mark.slow
def test_no_module_imports_itself_through_others():
    graph = import_graph()
    assert len(graph) > 100
    try:
        tuple(TopologicalSorter(graph).static_order())
    except CycleError as cycle:
        pytest.fail(" imports ".join(reversed(cycle.args[1])))


def test_the_names_that_benchmarks_import_from_test_helpers_exist():
    """No test runs the benchmarks, so a renamed helper would break them unnoticed."""
    sources = [text for name, text in tree() if re.fullmatch(r"benchmarks/.*\.py", name)]
    used = {one for text in sources for one in imports(text) if within(one, "tests")}
    assert "tests.support.labworkers.LabWorker" in used
    for name in used:
        resolve_name(name)


def test_requirements_are_pinned_for_what_is_asked():
    for name, text in files(".in"):
        pins = (ROOT / name.replace(".in", ".txt")).read_text("utf-8").lower()
        for package in re.findall(r"^[A-Za-z][\w-]*", text, re.MULTILINE):
            assert re.search(rf"^{package.lower()}==", pins, re.MULTILINE), f"{name}: ./dev lock"
