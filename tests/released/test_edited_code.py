"""Links and downloads with edited code that a release wrote keep their runs.

The editor of 34e0d545 wrote edited_code/34e0d545/, and its kernel computed the outcomes. An entry
of links.json is named after the files that its link carries, each with one edited line. The edit
changes the events, or it adds the text `shows` if the service has no rules. `unedited_line` is the
number and the released text of a service's edited line.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

import protocols
from protocols.own_file.loading import use_file
from tests.released.keeping import HERE, load
from tests.released.test_runs import outcome
from tests.support.own_file.source_links import scenario_in, source_in
from tests.support.reference_client import whole, wire_events

FOLDER = "edited_code/34e0d545"
LINKS = load(f"{FOLDER}/links.json")
SERVICES = [name for name in LINKS if name.startswith("services/")]
PACKAGE = Path(protocols.__file__).parent


@pytest.fixture(autouse=True)
def only_the_library_afterwards() -> Iterator[None]:
    yield
    protocols.forget_source()


def recorded_outcome(name: str) -> dict[str, str]:
    return {key: LINKS[name][key] for key in ("ends", "events")}


def all_texts(scenario: str) -> str:
    """What a page gets: the description, the events with sentences and views, and the report."""
    run = whole(scenario)
    about = protocols.describe(scenario.partition("/")[0])
    return json.dumps([about, wire_events(run), run.report()])


def released_text(service: str) -> str:
    lines = source_in(LINKS[service]["link"])["files"][service].split("\n")
    number, line = LINKS[service]["unedited_line"]
    return "\n".join([*lines[: number - 1], line, *lines[number:]])


def imports(path: Path, service: str) -> bool:
    """Whether a file, or a file of a folder, imports the service, also through other services."""
    texts = [one.read_text("utf-8") for one in (path.glob("*.py") if path.is_dir() else [path])]
    lines = re.findall(r"from protocols\.services(\.\w+| import (?:\([^)]*|.*))", "".join(texts))
    named = (PACKAGE / f"services/{word}.py" for word in set(re.findall(r"\w+", " ".join(lines))))
    return any(one == PACKAGE / service or imports(one, service) for one in named if one.exists())


@pytest.mark.slow
@pytest.mark.parametrize("name", LINKS)
def test_a_link_with_edited_code_keeps_its_run(name: str):
    link, shows = LINKS[name]["link"], LINKS[name].get("shows", "")
    scenario = scenario_in(link)
    if not shows:
        assert outcome(scenario) != recorded_outcome(name), "the edit must change the run"
    protocols.use_source(**source_in(link))
    assert outcome(scenario) == recorded_outcome(name)
    assert shows in all_texts(scenario)


def test_a_downloaded_file_keeps_its_run(tmp_path: Path):
    name, file = "library/two_generals.py", tmp_path / "two_generals.py"
    file.write_bytes((HERE / FOLDER / "two_generals.py.txt").read_bytes())
    use_file(file)
    assert outcome(scenario_in(LINKS[name]["link"])) == recorded_outcome(name)


@pytest.mark.slow
@pytest.mark.parametrize("service", SERVICES)
def test_every_protocol_runs_with_the_released_text_of_its_service(service: str):
    """A link that edits only a service joins that old text with the current library."""
    text = released_text(service)
    if text == (PACKAGE / service).read_text("utf-8"):
        return  # the library's own tests run this text
    folders = (PACKAGE / "library" / slug.replace("-", "_") for slug in protocols.catalogue())
    users = [one.name for one in folders if imports(one, service)]
    assert users
    for name in users:
        slug = protocols.use_source(f"library/{name}.py", {service: text})
        for preset in protocols.describe(slug)["presets"]:
            events = wire_events(whole(preset["query"]))
            views = (view for one in events for view in one.get("views", {}).values())
            assert not [view["stopped"] for view in views if view.get("stopped")], preset["query"]
