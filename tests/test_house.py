"""Applies the rules of house.py, house_web.py and import_rules.py in tests/support/."""

import ast
import re
from graphlib import CycleError, TopologicalSorter

import pytest

from tests.support.house import PYTHON_RULES, ROOT, Rule, files, imports, relative_imports, within
from tests.support.house_web import WEB_RULES, bare, safe_markup
from tests.support.import_rules import (
    IMPORT_RULES,
    INFRASTRUCTURE,
    MAY_IMPORT,
    SERVER_MAY_IMPORT,
    allowed_imports,
    module_of,
)

RULES = PYTHON_RULES | IMPORT_RULES | WEB_RULES
TREE = list(files(""))


def name_of(rule: Rule) -> str:
    return rule.__name__


@pytest.mark.slow
@pytest.mark.parametrize("rule", RULES, ids=name_of)
def test_the_house_keeps(rule: Rule):
    wrong = [sentence for name, text in TREE for sentence in rule(name, text)]
    assert not wrong, "\n".join(["", *wrong])


@pytest.mark.parametrize("rule", RULES, ids=name_of)
def test_a_breach_is_found(rule: Rule):
    name, text = RULES[rule]
    assert rule(name, text), "the rule finds nothing in its own example"
    assert not rule("notes.txt", ""), "the rule complains of an empty file"


@pytest.mark.parametrize(
    ("rule", "name", "text"),
    [
        (safe_markup, "templates/a.html", '<script src="/a.js"></script>{{ a|json_script:"b" }}'),
        (safe_markup, "templates/a.html", '<a href="https://example.org/paper">paper</a>'),
    ],
)
def test_what_is_right_is_left_alone(rule: Rule, name: str, text: str):
    assert rule(name, text) == []


def test_literals_are_set_aside():
    code = "const a = /[\"'`]/.test(b) // it's\n? 'x\\'y' : `z ${w}`;"
    assert bare(code) == 'const a ="".test(b) ""\n? "" : w"";'


@pytest.mark.parametrize(
    ("name", "module"),
    [
        ("protocols/kernel/authoring/node.py", "protocols.services.saga"),
        ("protocols/kernel/authoring/node.py", "protocols.kernel.simulation.event"),
        ("protocols/kernel/run.py", "protocols"),
        ("protocols/services/saga.py", "protocols.library.orders"),
        ("protocols/library/raft/rules.py", "protocols.library.bully"),
        ("protocols/library/raft/rules.py", "protocols.library._shared.votes"),
        ("protocols/library/_shared/votes.py", "protocols.library.raft"),
        ("protocols/library/raft/rules.py", "protocols.kernel.common.values"),
        ("protocols/library/raft/rules.py", "protocols.catalogue"),
        ("protocols/__init__.py", "protocols.frontends.cli.arguments"),
        ("playground/infrastructure/wire/frames.py", "playground.features.pages.stage"),
        ("playground/features/pages/stage.py", "playground.features.rooms.views"),
        ("playground/features/rooms/model/state.py", "playground.features.rooms.storage.store"),
        ("playground/features/rooms/live/hub.py", "playground.features.rooms.consumer"),
        ("playground/features/lab/jobs.py", "playground.urls"),
        ("playground/infrastructure/transport/listening.py", "playground.features.rooms.model"),
    ],
)
def test_a_folder_imports_only_those_below_it(name: str, module: str):
    assert allowed_imports(name, f"import {module}")
    assert not allowed_imports(
        "protocols/library/raft/rules.py", "from protocols.kernel import Node"
    )
    assert not allowed_imports("playground/urls.py", "from playground.features.rooms import views")


def test_two_dots_lead_only_to_the_shared_files():
    name = "protocols/library/raft/rules.py"
    assert not relative_imports(name, "from .._shared.votes import a\nfrom .._shared import votes")
    for module in ("..", "..bully", "..bully.rules", "..._shared"):
        assert relative_imports(name, f"from {module} import a"), module


def test_the_table_of_imports_has_no_circle_and_every_folder_of_the_server():
    tuple(TopologicalSorter(MAY_IMPORT).static_order())
    packages = {module_of(name) for name, _ in TREE if name.endswith("/__init__.py")}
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
        for name, text in TREE
        if name.startswith("playground/") and name.endswith(".py")
        for module in imports(text)
    }
    assert not [row for row in SERVER_MAY_IMPORT if not any(within(one, row) for one in used)]


def import_graph() -> dict[str, set[str]]:
    """Which module imports which other; the packages' own interfaces are left out."""
    sources = {
        module_of(name): text
        for name, text in TREE
        if name.startswith(("protocols/", "playground/"))
        and name.endswith(".py")
        and not name.endswith("__init__.py")
    }
    return {
        module: {
            target
            for used in imports(text)
            for target in sources
            if f"{used}.".startswith(f"{target}.")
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


def test_requirements_are_pinned_for_what_is_asked():
    for name, text in files(".in"):
        pins = (ROOT / name.replace(".in", ".txt")).read_text("utf-8").lower()
        for package in re.findall(r"^[A-Za-z][\w-]*", text, re.MULTILINE):
            assert re.search(rf"^{package.lower()}==", pins, re.MULTILINE), f"{name}: ./dev lock"


@pytest.mark.slow
def test_every_runtime_requirement_is_used():
    files_asked = [ROOT / "requirements.in", ROOT / "requirements-cluster.in"]
    text = "\n".join(path.read_text("utf-8") for path in files_asked)
    asked = re.findall(r"^[A-Za-z][\w-]*", text, re.MULTILINE)
    modules = {"django-csp": "csp", "prometheus-client": "prometheus_client"}
    modules |= {"python-json-logger": "pythonjsonlogger", "pillow": "PIL", "resvg-py": "resvg_py"}
    modules |= {"markdown-it-py": "markdown_it"}
    source = "\n".join(
        text for name, text in TREE if name.startswith(("playground/", "protocols/"))
    )
    words = {n.split(".")[0] for n in re.findall(r"[\w.]+", source)}
    unused = [p for p in asked if modules.get(p, p.lower()) not in words]
    assert not unused, unused


def test_the_tree_is_read():
    names = {name for name, _ in TREE}
    assert {"dev", "protocols/__init__.py", "templates/stage.html", "static/js/wire.js"} <= names
    assert not any("site-packages" in name for name in names)
    assert ast.parse(dict(TREE)["tests/support/house.py"])
