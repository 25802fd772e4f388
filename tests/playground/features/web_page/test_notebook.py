"""`playground.show`, and how scenarios, search results and pictures display in a notebook."""

import json
import pickle
import re
import subprocess
import sys
from base64 import b64decode
from html import escape
from importlib import import_module
from types import ModuleType, SimpleNamespace

import pytest

import playground
import protocols
from protocols import pictures
from protocols.own_file.template import protocol_text
from tests.support.installed import environment
from tests.support.saved_data import data_of, page_in
from tests.support.serving import ROOT

BROKEN = protocols.parse("two-phase-commit/?n=1&mutation=doubt-aborts")
SEARCHES = {
    "explore": protocols.explore,
    "wander": protocols.wander,
    "find": lambda scenario: [*protocols.find(scenario)][-1],
}


def shown(*arguments, **options) -> dict:
    return data_of(page_in(playground.show(*arguments, **options)._repr_html_()))


def line_of(value) -> str:
    texts: list[str] = []
    value._repr_pretty_(SimpleNamespace(text=texts.append), False)
    return "".join(texts)


@pytest.fixture
def cell(monkeypatch: pytest.MonkeyPatch):
    """Runs code as IPython does: in a module `__main__` without a file."""
    module = ModuleType("__main__", "Automatically created module")
    monkeypatch.setitem(sys.modules, "__main__", module)

    def run(code: str) -> ModuleType:
        exec(compile(code, "cell-1.py", "exec"), vars(module))
        return module

    return run


def test_a_link_a_scenario_and_a_run_show_the_same_page():
    assert shown(BROKEN.text) == shown(BROKEN) == shown(protocols.Run(BROKEN))
    assert shown(f"https://parley.example/{BROKEN.text}#e=2")["fragment"] == "#e=2"
    assert shown("bully")["scenario"] == protocols.describe("bully")["first_scenario"]


@pytest.mark.slow
def test_the_frame_is_sandboxed_and_has_python_only_on_request():
    frame = playground.show(BROKEN, height=400)._repr_html_()
    attributes = dict(re.findall(r' (\w+)="([^"]*)"', frame))
    assert (attributes["sandbox"], attributes["height"]) == ("allow-scripts allow-downloads", "400")
    assert len(frame) < 1_000_000
    assert shown(BROKEN, changes=True)["python"]


def test_in_ipython_the_call_itself_displays(monkeypatch: pytest.MonkeyPatch):
    outputs = []
    display = SimpleNamespace(display=lambda bundle, raw, **_: outputs.append((bundle, raw)))
    ipython = SimpleNamespace(get_ipython=object, display=display)
    monkeypatch.setitem(sys.modules, "IPython", ipython)
    assert playground.show(BROKEN) is None
    ((bundle, raw),) = outputs
    assert raw
    assert data_of(page_in(bundle["text/html"]))["scenario"] == BROKEN.text
    assert b64decode(bundle["image/png"]).startswith(b"\x89PNG")
    assert "image/svg+xml" not in bundle


@pytest.mark.slow
def test_a_challenge_is_shown_or_said_to_be_left_out(capsys):
    link = "two-generals/?r=3#goal=agreement&with=drop.1"
    assert 'id="challenge"' in page_in(playground.show(link, changes=True)._repr_html_())
    assert 'id="embed"' in page_in(playground.show("two-generals/?r=3")._repr_html_())
    assert capsys.readouterr().err == ""
    for options in ({}, {"embed": False}, {"embed": True, "changes": True}):
        playground.show(link, **options)
        assert re.search("challenge.*changes=True", capsys.readouterr().err)


@pytest.mark.parametrize("search", SEARCHES.values(), ids=SEARCHES)
def test_a_search_result_tells_and_shows_its_counterexample(search):
    result = search(BROKEN)
    link = result.found.scenario.text
    for one in (result, result.found):
        assert shown(one)["scenario"] == link
        assert escape(result.found.sentence) in one._repr_html_()
        assert escape(link) in one._repr_html_()
        assert re.fullmatch(rf"<\w+: Counterexample found: .* {re.escape(link)}>", line_of(one))
    assert repr(result).startswith(f"{type(result).__name__}(")


@pytest.mark.soak
@pytest.mark.parametrize("name", SEARCHES)
def test_a_search_without_a_counterexample_claims_only_what_it_knows(name: str):
    result = SEARCHES[name](BROKEN.mended())
    said = "cannot prove" if name == "wander" else "No counterexample exists"
    assert said in result._repr_html_()
    with pytest.raises(protocols.Refused, match=said):
        playground.show(result)


def test_a_running_search_displays_and_can_be_shown():
    *progress, finding = protocols.find(BROKEN)
    assert all("The search goes on" in one._repr_html_() for one in progress)
    assert shown(protocols.find(BROKEN))["scenario"] == finding.found.scenario.text


@pytest.mark.parametrize("slug", protocols.catalogue())
def test_a_scenario_displays_its_title_interventions_and_link(slug: str):
    scenario = protocols.parse(protocols.describe(slug)["presets"][-1]["query"])
    sentences = [one["sentence"] for one in protocols.header(scenario)["do"]]
    wanted = (scenario.protocol.title, *sentences, scenario.text)
    assert all(escape(one) in scenario._repr_html_() for one in wanted)


@pytest.mark.slow
def test_pictures_display_and_stay_text_or_bytes():
    run = protocols.Run(BROKEN)
    svg, png = pictures.storyboard_svg(run), pictures.storyboard_png(run)
    assert json.loads(json.dumps(svg)) == pickle.loads(pickle.dumps(svg)) == svg._repr_svg_()
    assert isinstance(png, bytes)
    assert png == png._repr_png_()
    assert all(len(line_of(one)) < 80 for one in (svg, png))
    assert not hasattr(run, "_repr_html_")


@pytest.mark.slow
def test_a_protocol_from_a_cell_is_shown_like_its_file(cell):
    counter = cell(protocol_text("counter")).Counter
    query = "n=3&do=drop:server~c1.Done"
    from_cell = shown(counter, query)
    assert shown(counter)["scenario"] == from_cell["description"]["presets"][0]["query"]
    assert from_cell["edited"]
    assert "Automatically" not in from_cell["description"]["subtitle"]
    with pytest.raises(protocols.Refused, match="writefile"):
        playground.show(counter, changes=True)
    slug = protocols.use_source("counter.py", {"counter.py": protocol_text("counter")})
    try:
        from_file = shown(f"{slug}/?{query}", changes=True)
    finally:
        protocols.forget_source()
    assert from_cell["recordings"] == from_file["recordings"]
    assert from_file["source"]["main"] == "counter.py"


def test_an_imported_class_and_its_scenario_are_shown(tmp_path, monkeypatch: pytest.MonkeyPatch):
    (tmp_path / "imported_counter.py").write_text(protocol_text("counter"), "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    counter = import_module("imported_counter").Counter
    scenario = protocols.Scenario(counter(n=1), 1, counter.network, counter.horizon, ())
    assert shown(scenario) == shown(counter, "n=1")


def test_a_variant_in_a_cell_keeps_the_properties_and_may_be_run_again(cell):
    cell(protocol_text("counter"))
    for title in ("One", "Two"):
        variant = cell(f"class BigCounter(Counter):\n    title = {title!r}").BigCounter
        shown(variant)
        about = shown(variant)["description"]
        assert (about["slug"], about["title"]) == ("big-counter", title)
        assert [one["name"] for one in about["properties"]] == ["at_most_once", "termination"]


@pytest.mark.parametrize(
    ("arguments", "options", "said"),
    [
        ((5,), {}, "takes a link, a Scenario"),
        (("raft/?n=99",), {}, "n=99 is not allowed"),
        (("raft", "n=3"), {}, "only for a protocol's class"),
        (("raft",), {"height": "50%"}, "number of pixels"),
    ],
)
def test_what_cannot_be_shown_gets_a_sentence(arguments, options, said: str):
    with pytest.raises(protocols.Refused, match=said):
        playground.show(*arguments, **options)


OWN_DJANGO = """
import django
from django.conf import settings
settings.configure(LANGUAGE_CODE="de", USE_THOUSAND_SEPARATOR=True, DEBUG=True)
django.setup()
"""
SHOWING = """
import logging, signal, sys, threading
from django.conf import settings
def state():
    return (settings.configured, [*logging.root.handlers], logging.root.level, sys.stdout,
        signal.getsignal(signal.SIGINT), threading.enumerate())
before = state()
import playground
sys.stdout.buffer.write(playground.show("bully")._repr_html_().encode())
assert state() == before and "twisted" not in sys.modules
"""


@pytest.mark.soak
@pytest.mark.parametrize("setup", ["", OWN_DJANGO], ids=["no Django", "the user's Django"])
def test_the_notebooks_process_stays_as_it_was(setup: str):
    command = [sys.executable, "-c", setup + SHOWING]
    done = subprocess.run(command, cwd=ROOT, env=environment(), capture_output=True, check=False)
    assert done.stderr == b""
    assert done.stdout.decode() == playground.show("bully")._repr_html_()
