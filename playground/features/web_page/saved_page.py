"""Records a run and fills the shell with it: one HTML file that needs no server.

static/js/share/ puts the same file together in the browser.
"""

from __future__ import annotations

import gzip
import json
import re
from base64 import b64encode
from collections.abc import Callable, Mapping
from html import escape
from typing import Any, Final, NamedTuple
from urllib.parse import quote

import protocols
from playground.features.sandbox.without_server import inline_python
from playground.features.web_page.recorded_runs import recording_key, recordings, runs_to_record
from playground.features.web_page.shell import shell
from protocols import Refused, Run, Scenario, pictures
from protocols.exams.diagram.names import read_names
from protocols.frontends.stage import Recording, run_to_record
from protocols.own_file.loading import Source, loaded_source
from protocols.teaching.link_fragment import fragment_fields, read_notes

MARKER: Final = re.compile(r"<!--parley:(head|picture|run|python)-->")
KEPT_KEYS: Final = (
    *("goal", "with", "locked", "sees", "step", "e", "b", "vs"),
    *("faults", "compact", "theme"),
)
"""of a link's fragment; the others may hold code, or the secret of a room's host"""


class Subject(NamedTuple):
    """A run, its protocol's `describe`, and a parser for other runs of that protocol.

    A protocol that is not the library's `is_own`, and has a `source` unless a cell defines it.
    """

    scenario: Scenario
    description: Mapping[str, Any]
    parse: Callable[[str], Scenario] = protocols.parse
    is_own: bool = False
    source: Source | None = None


class Page(NamedTuple):
    """`picture` is the SVG that it has for readers without JavaScript; `link` has no host."""

    html: str
    picture: str
    link: str


def subject_of(scenario: Scenario) -> Subject:
    """For a protocol of the library or of the loaded file."""
    is_own = scenario.slug in protocols.own_slugs()
    source = loaded_source() if is_own else None
    return Subject(scenario, protocols.describe(scenario.slug), is_own=is_own, source=source)


def has_challenge(link: str) -> bool:
    """Whether the link's fragment sets a goal."""
    return bool(fragment_fields(link).get("goal"))


def leaves_out_challenge(link: str, *, changes: bool, embed: bool) -> bool:
    """A challenge needs Python, and the side panel of the whole page."""
    return has_challenge(link) and (embed or not changes)


def saved_page(subject: Subject, link: str, *, changes: bool, embed: bool) -> str:
    """The HTML of `page_with_picture`."""
    return page_with_picture(subject, link, changes=changes, embed=embed).html


def page_with_picture(subject: Subject, link: str, *, changes: bool, embed: bool) -> Page:
    """The page. Of `link` only the fragment counts. Raises Refused, and what the protocol raises.

    With `changes` the page has Python and the protocol's source, and otherwise neither.
    """
    scenario = subject.scenario
    fields = {key: value for key, value in fragment_fields(link).items() if key in KEPT_KEYS}
    runs = runs_to_record(scenario, subject.description, subject.parse)
    if fields.get("vs"):
        runs.append(_compared(subject, fields["vs"]))
        fields["vs"] = runs[-1].query
    notes, run = read_notes(link), run_to_record(scenario)
    recorded = recordings(runs, notes, run)
    recording = recorded[recording_key(scenario)]
    if not recording["ends"][0]["digest"].startswith(fields.get("b", "")):
        del fields["b"]  # readers would be told of a difference that only the author can judge
    fragment = _fragment(f"{notes.fields}&{read_names(link).fields}".strip("&"), fields)
    own_link = f"/{protocols.link_text.escape_markup(scenario.text)}{fragment}"
    data = {
        "link": own_link,
        "scenario": scenario.text,
        "fragment": fragment,
        "description": subject.description,
        "recordings": recorded,
        "python": changes,
    } | _about_code(subject, changes=changes)
    picture = _picture(run, scenario, _opening_count(subject, recording, fields.get("e", "")))
    parts = {
        "head": f'<meta name="parley-link" content="{escape(own_link)}">'
        f"<title>{escape(title_of(subject, notes.title))} · Parley</title>",
        "picture": _image(subject, picture),
        "run": f'<script id="saved-run" type="application/octet-stream">{_packed(data)}</script>',
        "python": inline_python(own_code="source" in data) if changes else "",
    }
    return Page(MARKER.sub(lambda marker: parts[marker[1]], shell(embed)), picture, own_link)


def title_of(subject: Subject, senders: str = "") -> str:
    """The protocol's title, after the sender's or else that of the preset."""
    about, text = subject.description, subject.scenario.text
    presets = [one["title"] for one in about["presets"] if one["query"] == text]
    return " · ".join([*([senders] if senders else presets[:1]), about["title"]])


def _fragment(words: str, fields: Mapping[str, str]) -> str:
    parts = (
        f"{key}={quote(value, safe='~:@,/=*')}" if value else key for key, value in fields.items()
    )
    joined = "&".join(filter(None, (words, *parts)))
    return f"#{joined}" if joined else ""


def _about_code(subject: Subject, *, changes: bool) -> dict[str, Any]:
    """With `edited`, a page that is dropped on Parley does not open the library's protocol."""
    if changes and subject.source:
        return {"source": subject.source._asdict()}
    return {"edited": True} if subject.is_own else {}


def _compared(subject: Subject, query: str) -> Scenario:
    try:
        return subject.parse(f"{subject.scenario.slug}/?{query}")
    except Refused as refused:
        said = f"The run to compare with (vs=) is not possible: {refused.sentence}"
        raise Refused(said, refused.hint) from refused


def _opening_count(subject: Subject, recording: Recording, position: str) -> int | None:
    """About where the page opens: at `#e=N`, else at the end of the preset's tick or of that of
    the first violation. None stands for the end of the run.
    """
    if re.fullmatch("[0-9]{1,9}", position):
        return int(position)
    events = recording["events"][: recording["ends"][0]["count"]]
    presets = (
        one for one in subject.description["presets"] if one["query"] == subject.scenario.text
    )
    ticks = [one["at"] for one in presets if one["at"]]
    ticks += [one["at"] for one in events if one["kind"] == "property-violated"]
    return sum(one["at"] <= ticks[0] for one in events) if ticks else None


def _picture(recorded: Run, scenario: Scenario, events: int | None) -> str:
    """A slide, because it shows one moment and so does not grow with the run."""
    # A live run is recorded beyond the end of its link.
    run = recorded if recorded.scenario == scenario else recorded.branch(scenario)[0]
    return pictures.slide_svg(run, pictures.PictureOptions(events=events))


def _image(subject: Subject, svg: str) -> str:
    address = b64encode(svg.encode()).decode()
    words = escape(f"A still picture of the run: {title_of(subject)}")
    return f'<img src="data:image/svg+xml;base64,{address}" alt="{words}">'


def _packed(data: Mapping[str, Any]) -> str:
    text = json.dumps(data, separators=(",", ":"))
    return b64encode(gzip.compress(text.encode(), mtime=0)).decode()
