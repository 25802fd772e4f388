"""Reads the addresses in a lesson."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Final, NamedTuple
from urllib.parse import unquote

import protocols
from protocols import Scenario
from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.drawn import Drawn
from protocols.kernel.common.errors import Malformed
from protocols.kernel.scenario.link_notes import Declared, read_notes
from protocols.kernel.scenario.link_text import as_slug, query_pieces
from protocols.kernel.scenario.scenario import lifelines
from protocols.search.analysis.goals import read_goal

ORIGIN: Final = re.compile(r"(?:https?:)?//[^/?#]*|", re.IGNORECASE)
PUBLISHED_FOLDER: Final = re.compile(
    r"https?://[^/?#]*(?:/(?!compare/|embed/)[^/?#]+)+?"
    r"(?=/exercises/[\w-]+/|/(?:embed/)?(?P<slug>[\w-]+)/\?(?:[^#]*&)?seed=)",
    re.IGNORECASE,
)
"""what stands before an exercise or a run in a folder; every link that Share copies has a seed"""
EXAMPLE_ORIGIN: Final = "https://parley.example"
RUN_PATH: Final = re.compile(r"/?(?:embed/)?([\w-]+)/?(?=[?#]|$)")
KEYS: Final = ("e", "vs", "sees", "goal", "with", "do", "set", "view", "quiet", "clocks", "note")
IGNORED_KEYS: Final = ("b", "d", "locked", "faults", "theme")
"""keys of the links that Share copies, without a meaning in a lesson"""


class RunLink(NamedTuple):
    """A run and the values of its fragment. `changed` is the run after `do` and `set`.

    `note` is the key and the declaration of a close-up.
    """

    scenario: Scenario
    changed: Scenario
    position: str = ""
    versus: Scenario | None = None
    goal: str = ""
    faults: str = ""
    view: str = ""
    quiet: str = ""
    clocks: str = ""
    sees: str = ""
    note: tuple[str, Declared] | None = None

    @property
    def is_action(self) -> bool:
        """Whether the link changes its run."""
        return self.changed != self.scenario


def split_origin(href: str) -> tuple[str, str]:
    """`https://host` (empty in a relative link) with a published folder's path, and the rest."""
    folder = PUBLISHED_FOLDER.match(href)
    if folder and folder["slug"] in (None, *protocols.catalogue()):
        return folder[0], href[folder.end() :]
    rest = ORIGIN.sub("", href, count=1)
    return href.removesuffix(rest), rest


def names_run(href: str) -> bool:
    """Whether the address is meant as a run, even if the protocol's name is mistyped.

    Other sites have a page `/raft/` too, so with a host the address needs a query or a fragment.
    """
    origin, rest = split_origin(href)
    if not (path := RUN_PATH.match(rest)):
        return False
    is_ours = origin in ("", EXAMPLE_ORIGIN)
    with suppress(Malformed):
        if declared_in(protocols.get(as_slug(path[1])), Drawn):
            return False  # a step cannot show a drawn diagram, so this stays an ordinary link
        return is_ours or "=" in rest
    return (is_ours and "?" in rest) or bool(re.search(r"[?&#](?:seed|goal)=|#e=", rest))


def read_run_link(href: str, current: Scenario | None) -> RunLink | None:
    """None if the address is no run. `#key=…` refers to `current`. Raises Refused."""
    address, _, fragment = href.partition("#")
    if names_run(href):
        scenario = _scenario(address)
    elif address or "=" not in unquote(fragment):
        return None
    elif current is None:
        raise Malformed(f"“{href[:60]}” refers to no run.", "Put it in a step that links to one.")
    else:
        scenario = current
    pairs = _fragment_pairs(fragment)
    fields = dict(pairs)
    changed = _changed(scenario, pairs)
    if "goal" in fields:
        read_goal(fields["goal"], changed)
    versus = protocols.parse(f"{scenario.slug}/?{fields['vs']}") if fields.get("vs") else None
    position, goal, faults = (fields.get(key, "") for key in ("e", "goal", "with"))
    views = [view["name"] for view in protocols.describe(scenario.slug)["views"]]
    view = _choice(fields, "view", (*views, "none"))
    quiet = _choice(fields, "quiet", ("show", "hide"))
    clocks = _choice(fields, "clocks", ("lamport", "vector"))
    sees = _choice(fields, "sees", list(lifelines(scenario)))
    look = (view, quiet, clocks, sees, _note(fragment))
    return RunLink(scenario, changed, position, versus, goal, faults, *look)


def settings_of(scenario: Scenario) -> dict[str, str]:
    """The keys of the canonical query other than `do`, with their values."""
    return dict(part.split("=", 1) for part in scenario._replace(do=()).query.split("&"))


def _scenario(address: str) -> Scenario:
    """Without a query it is the first preset, as on the stage."""
    scenario = protocols.parse(address)
    presets = scenario.protocol.presets
    if presets and not query_pieces(address.partition("?")[2], scenario.values):
        return protocols.preset(scenario.slug, presets[0].name)
    return scenario


def _choice(fields: Mapping[str, str], key: str, known: Sequence[str]) -> str:
    """The key's value; empty if the fragment lacks the key."""
    if key in fields and fields[key] not in known:
        raise Malformed(f"{key}={fields[key][:40]} is not known.", f"Known: {', '.join(known)}.")
    return fields.get(key, "")


def _note(fragment: str) -> tuple[str, Declared] | None:
    """Reads `note=KEY` and the fields such as `note.start=3` after it."""
    parts = [part for part in fragment.split("&") if re.match(r"note(=|\.(?!all=))", part)]
    if not parts:
        return None
    first, *fields = parts
    if not re.fullmatch(r"note=\w+", first) or any(one.startswith("note=") for one in fields):
        hint = "Write note=TICK without a text, and then fields such as note.start=3."
        raise Malformed("A step's link declares one picture.", hint)
    # The reader of links leaves out some notes without a text, and signs at a link's end.
    notes = read_notes("&".join([f"#{first}:text", *fields, "e=0"]))
    if notes.problems:
        raise Malformed(notes.problems[0], "Compare it with a link from “Turn into a tour”.")
    return next(iter(notes.declared.items()))


def _fragment_pairs(fragment: str) -> list[tuple[str, str]]:
    pairs: list[tuple[str, str]] = []
    for part in filter(None, fragment.split("&")):
        key, _, value = unquote(part).partition("=")
        is_known = key in (*KEYS, *IGNORED_KEYS) or key.startswith("note.")
        if "vs" in dict(pairs) and (key == "do" or not is_known):
            raise Malformed(f"“{part[:60]}” follows vs=.", "Write each & of that query as %26.")
        if not is_known:
            raise Malformed(f"“{key[:40]}” is not a key behind the #.", f"Keys: {', '.join(KEYS)}.")
        pairs.append((key, value))
    return pairs


def _changed(scenario: Scenario, pairs: list[tuple[str, str]]) -> Scenario:
    settings = dict(value.partition("=")[::2] for key, value in pairs if key == "set")
    added = [value for key, value in pairs if key == "do"]
    if not settings and not added:
        return scenario
    query = [f"{key}={value}" for key, value in (settings_of(scenario) | settings).items()]
    query += [f"do={one}" for one in (*scenario.do, *added)]
    changed = protocols.parse(f"{scenario.slug}/?{'&'.join(query)}")
    if changed == scenario:
        raise Malformed("This link changes nothing.", "Its run already has what do= or set= says.")
    return changed
