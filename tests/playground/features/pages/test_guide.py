"""The guide at /write/, its examples, and what the editor downloads."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from django.test import Client

import protocols
from playground.features.pages.guide import guide_text
from playground.features.pages.markdown import render_markdown
from protocols import kernel
from protocols.__main__ import main
from protocols.frontends.browser.example import run_example
from tests.support.library.shown import cells_at
from tests.support.own_file.texts import greetings
from tests.support.serving import ROOT

BLOCK = re.compile(r"^```python (\S+) ?(\S*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
BLOCKS = {file: (query, code) for file, query, code in BLOCK.findall(guide_text())}
EXAMPLES = {file: block for file, block in BLOCKS.items() if "/" not in file}
BROKEN_AS_PRINTED = {
    "ping.py": [],
    "deposit.py": ["Integrity"],
    "election.py": ["Election safety"],
    "minimum.py": ["Agreement"],
    "replicas.py": ["Log matching"],
    "stale_read.py": ["Linearizability"],
}
RELEASED_ANCHORS = """
writing-a-protocol tutorial 1-send-a-message 2-repeat-after-a-timeout 3-survive-a-crash
4-add-rounds-and-a-traitor 5-add-a-state-view-and-free-play 6-write-your-own a-complete-example
the-parts-of-the-file handlers-and-nodes epochs messages phases-and-labels-in-the-diagram
the-protocol-class a-given-initial-state properties presets free-play deliberate-bugs traitors
evidence texts services errors warnings free-play-and-the-situation the-normal-case-and-its-buttons
the-situation the-causes key-moments try-this one-instance-after-another
extending-a-protocol-whose-links-are-in-use state-views blocks-with-several-parents linearizability
the-query given-states live-runs names-of-messages-timers-and-random-choices interventions twins
5-write-your-own all-names
""".split()


@pytest.fixture(autouse=True)
def _library_only() -> Iterator[None]:
    yield
    protocols.forget_source()


def broken(file: str, query: str, code: str) -> list[str]:
    slug = protocols.use_source(f"library/{file}", {f"library/{file}": code})
    run = run_example(f"{slug}/?{query}")
    assert run["ineffective"] == []
    assert protocols.own_warnings() == ()
    return [one["title"] for one in run["properties"] if one["status"] == "violated"]


@pytest.mark.slow
@pytest.mark.parametrize("file", sorted({*EXAMPLES, *BROKEN_AS_PRINTED}))
def test_an_example_ends_as_the_guide_says(file: str):
    query, code = EXAMPLES[file]
    assert broken(file, query, code) == BROKEN_AS_PRINTED[file]
    assert broken(file, "", code) == []


def test_the_complete_example_is_the_package_of_the_manual():
    paths = (ROOT / "docs/examples/stop_and_wait").glob("*.py")
    package = {f"stop_and_wait/{path.name}": path.read_text("utf-8") for path in paths}
    assert {file: code for file, (_, code) in BLOCKS.items() if "/" in file} == package
    files = {f"library/{file}": code for file, code in package.items()}
    slug = protocols.use_source("library/stop_and_wait.py", files)
    run = run_example(f"{slug}/?{BLOCKS['stop_and_wait/__init__.py'][0]}")
    assert [one["status"] for one in run["properties"]] == ["holds", "holds"]
    assert run["ineffective"] == [] and protocols.own_warnings() == ()


def test_the_suggested_fault_breaks_the_first_example():
    [query] = re.findall(r"with the scenario `(.+?)`", guide_text())
    assert broken("ping.py", query, EXAMPLES["ping.py"][1]) == ["Termination"]


def test_the_suggested_edits_fix_the_bugs():
    edits = re.findall(r"replace `(.+?)` with `(.+?)`", guide_text())
    for file, (old, new) in zip(("deposit.py", "election.py"), edits, strict=True):
        query, code = EXAMPLES[file]
        assert broken(file, query, code.replace(old, new)) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", ["deposit", "election", "minimum"])
def test_the_default_search_finds_the_bug(name: str, capsys: pytest.CaptureFixture[str]):
    path = f"library/{name}.py"
    main(["find", protocols.use_source(path, {path: EXAMPLES[f"{name}.py"][1]})])
    assert "Counterexample found" in capsys.readouterr().out


def test_the_example_with_a_view_and_free_play_shows_what_the_guide_says():
    query, code = EXAMPLES["replicas.py"]
    slug = protocols.use_source("replicas.py", {"replicas.py": code})
    cells = cells_at(protocols.Run(protocols.parse(f"{slug}/?{query}")).finish())
    assert cells == {"r1": ["a", "b"], "r2": ["a", "b"], "r3": ["b"]}
    playing = protocols.Run(protocols.parse(protocols.describe(slug)["free_play"])).finish()
    assert cells_at(playing)["r3"] == ["a final"]
    assert f"“{playing.beside(0)['button']['label']}”" in guide_text()


def test_the_references_example_of_each_kind_of_view_can_be_drawn():
    [lines] = re.findall(r"```python\n(Tally.*?)\n```", guide_text(), re.DOTALL)
    for line in lines.splitlines():
        text = greetings(f'@state_view("What?")\ndef what(self, view):\n    return {line}')
        slug = protocols.use_source("a.py", {"a.py": text})
        assert any(cells_at(protocols.Run(protocols.parse(f"{slug}/?")).finish()).values())


def test_an_intervention_without_effect_is_named():
    assert run_example("bully/?do=recover:1@3")["ineffective"] == ["recover:1@3"]


@pytest.mark.slow
def test_every_link_of_the_page_leads_somewhere():
    client = Client()
    page = client.get("/write/").text.partition("</header>")[2]
    links = set(re.findall(r'<a href="([^"]+)"', page))
    anchors = {f"#{name}" for name in re.findall(r' id="([^"]+)"', page)}
    assert {"#interventions", "/source/services/quorums.py"} < links
    assert "#state-views" in links
    assert [name for name in RELEASED_ANCHORS if f"#{name}" not in anchors] == []
    assert '<a href="#services">service</a>' in page  # from the tutorial to the reference
    assert [link for link in links - anchors if not link.startswith("/source/")] == []
    assert {client.get(link).status_code for link in links - anchors} == {200}


@pytest.mark.slow
def test_the_help_explains_every_name_of_the_kernel():
    listed = Client().get("/write/definitions.json").json()
    found = {(d["owner"], d["name"]): d for d in listed if d["module"] == "protocols.kernel"}
    assert [name for name in kernel.__all__ if not found["", name]["doc"]] == []
    assert found["Node", "name_of"]["signature"] == "name_of(node: str) -> str"
    assert found["Node", "others"]["signature"] == "others: tuple[str, ...]"
    assert ("Node", "desk") not in found


def test_markdown_cannot_carry_markup_or_scripts():
    rendered = render_markdown('<b>\n\n[a](javascript:x)\n\n```python "><i>\n```')
    assert re.findall(r"<(\w+)", rendered.html) == ["p", "p", "pre", "code"]


def test_a_source_is_served_as_it_stands():
    response = Client().get("/source/library/raft/rules.py")
    assert response["Content-Type"] == "text/plain; charset=utf-8"
    assert response.text == (ROOT / "protocols/library/raft/rules.py").read_text("utf-8")


@pytest.mark.parametrize(
    "path", ["loader.py", "library/../loader.py", "library/none.py", "challenges/raft.py"]
)
def test_no_other_file_is_served(path: str):
    assert Client().get(f"/source/{path}").status_code == 404
