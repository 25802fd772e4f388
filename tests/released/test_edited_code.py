"""Links and downloads with edited code that a release wrote keep their runs.

The editor of each release wrote its folder in edited_code/, and its kernel computed the outcomes.
An entry of links.json is named after the files or the package that its link carries, each with one
edited line. The edit changes the events, or it adds the text `shows`. `unedited_line` is the number
and the released text of a service's edited line.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

import protocols
from protocols.own_file.loading import use_file
from protocols.own_file.migration import migrated
from protocols.own_file.original_sources import original_sources
from tests.released.corrections import UNRELEASED
from tests.released.keeping import HERE, Entries, load
from tests.released.test_runs import corrected_in, outcome, outcomes, with_correction
from tests.support.own_file.imported import imported_by
from tests.support.own_file.source_links import scenario_in, source_in
from tests.support.reference_client import whole, wire_events
from tests.support.variants import in_long_soak

FOLDER = HERE / "edited_code"
LINKS = {
    f"{file.parent.name}:{name}": entry
    for file in sorted(FOLDER.glob("*/links.json"))
    for name, entry in load(str(file)).items()
}
SERVICES = [name for name in LINKS if ":services/" in name]


@pytest.fixture(autouse=True)
def only_the_library_afterwards() -> Iterator[None]:
    yield
    protocols.forget_source()


def recorded_outcome(name: str) -> dict[str, str]:
    return outcomes(LINKS[name])[-1]


def with_corrections() -> dict[str, Entries]:
    """Each links.json by its path, with the outcomes of unreleased corrections.

    A link gets the corrections of all code that it does not carry.
    """
    files: dict[str, Entries] = {}
    for name in corrected_in(UNRELEASED) & LINKS.keys():
        (release, _, key), link = name.partition(":"), LINKS[name]["link"]
        path = f"edited_code/{release}/links.json"
        protocols.use_source(**source_in(link))
        now = outcome(scenario_in(link))
        protocols.forget_source()
        files.setdefault(path, load(path))[key] = with_correction(LINKS[name], now)
    return files


def all_texts(scenario: str) -> str:
    """What a page gets: the description, the events with sentences and views, and the report."""
    run = whole(scenario)
    about = protocols.describe(scenario.partition("/")[0])
    return json.dumps([about, wire_events(run), run.report()])


def released_text(name: str) -> str:
    (text,) = source_in(LINKS[name]["link"])["files"].values()
    lines = text.split("\n")
    number, line = LINKS[name]["unedited_line"]
    return "\n".join([*lines[: number - 1], line, *lines[number:]])


@pytest.mark.slow
@pytest.mark.parametrize("name", LINKS)
def test_a_link_with_edited_code_keeps_its_run(name: str):
    link, shows = LINKS[name]["link"], LINKS[name].get("shows", "")
    scenario = scenario_in(link)
    if not shows:
        assert outcome(scenario) != recorded_outcome(name), "the edit must change the run"
    protocols.use_source(**source_in(link))
    assert outcome(scenario) == recorded_outcome(name)
    texts = all_texts(scenario)
    assert shows in texts
    assert '"stopped":' not in texts, "a state view fails"


def test_a_downloaded_file_keeps_its_run(tmp_path: Path):
    name, file = "34e0d545:library/two_generals.py", tmp_path / "two_generals.py"
    file.write_bytes((FOLDER / "34e0d545/two_generals.py.txt").read_bytes())
    use_file(file)
    assert outcome(scenario_in(LINKS[name]["link"])) == recorded_outcome(name)


def test_a_downloaded_package_keeps_its_run():
    name = "27d0431c:library/lamport_mutex/ and services/entry_labels.py"
    scenario = scenario_in(LINKS[name]["link"])
    use_file(FOLDER / "27d0431c/lamport_mutex.zip")
    assert outcome(scenario) == recorded_outcome(name)
    assert LINKS[name]["shows"] in all_texts(scenario)


@pytest.mark.soak
@pytest.mark.parametrize(
    "name", [*SERVICES[::8], *in_long_soak(*(one for one in SERVICES if one not in SERVICES[::8]))]
)
def test_every_protocol_runs_with_the_released_text_of_its_service(name: str):
    """A link that edits only a service joins that old text with the current library."""
    source = {name.partition(":")[2]: released_text(name)}
    ((path, text),) = migrated("library/any.py", source).items()
    if text == original_sources()[path]:
        return  # the library's own tests run this text
    users = [slug for slug in protocols.catalogue() if path in imported_by(slug)]
    assert users
    for slug in users:
        protocols.use_source(f"library/{slug.replace('-', '_')}.py", source)
        for preset in protocols.describe(slug)["presets"]:
            events = wire_events(whole(preset["query"]))
            views = (view for one in events for view in one.get("views", {}).values())
            assert not [view["stopped"] for view in views if view.get("stopped")], preset["query"]


@pytest.mark.slow
@pytest.mark.parametrize("name", [one for one in SERVICES if re.search("raft_(core|prop)", one)])
def test_a_released_text_of_rafts_services_still_finds_a_violation(name: str):
    """Properties that found no server would hold in every run."""
    source, user = {name.partition(":")[2]: released_text(name)}, source_in(LINKS[name]["link"])
    slug = protocols.use_source(user["main"], source)
    runs = (whole(preset["query"]) for preset in protocols.describe(slug)["presets"])
    verdicts = (one for run in runs for one in run.report()["properties"])
    assert ("state_machine_safety", "violated") in ((v["name"], v["status"]) for v in verdicts)
