"""Which part of a run a picture shows, in which theme, and which link it carries."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Final

from protocols.exams.diagram.names import Names, read_names
from protocols.kernel.common.errors import Malformed
from protocols.kernel.scenario.link_notes import Notes, read_notes
from protocols.kernel.scenario.scenario import Scenario
from protocols.pictures.themes import THEMES

PANELS_MAX: Final = 6
ORIGIN: Final = re.compile(r"https?://[\w.:\[\]-]{1,260}", re.ASCII)
VIEW_ID: Final = re.compile(r"[\w:-]{0,120}")
CHALLENGE: Final = re.compile(r"goal=[\w.=,-]+(?:&with=[\w.,]+)?(?:&locked)?|", re.ASCII)
RANGE: Final = "two whole numbers from 0, the smaller one first"


@dataclass(frozen=True, slots=True)
class PictureOptions:
    """The options of every format. Raises Malformed for a value that is not allowed.

    `ticks` is the first and the last tick to draw. `events=N` draws the first N events and reveals
    nothing later. `origin`, such as "https://parley.example", is for the footer and the link.
    `view` is the id of a state view, and `panels` are the ticks that a storyboard shows.
    `challenge`, such as "goal=agreement&with=drop.1", is for the link.
    `words` has a sender's title, notes and names, as the fragment of a link has them.
    Quiet ticks are folded, unless `show_all` or `ticks` is given.
    """

    theme: str = "light"
    ticks: tuple[int, int] | None = None
    events: int | None = None
    origin: str = ""
    view: str = ""
    panels: tuple[int, ...] = ()
    challenge: str = ""
    words: str = ""
    show_all: bool = False

    def __post_init__(self) -> None:
        if self.theme not in tuple(THEMES):
            raise _refusal("theme", "light, dark or print", self.theme)
        if self.ticks is not None and not _is_range(self.ticks):
            raise _refusal("ticks", RANGE, self.ticks)
        if self.events is not None and not _is_count(self.events):
            raise _refusal("events", "a whole number from 0", self.events)
        if self.origin != "" and not ORIGIN.fullmatch(str(self.origin)):
            raise _refusal("origin", "an address such as https://parley.example", self.origin)
        if not VIEW_ID.fullmatch(str(self.view)):
            raise _refusal("view", "the name of a state view", self.view)
        if not _are_counts(self.panels) or len(self.panels) > PANELS_MAX:
            raise _refusal("panels", f"a tuple of at most {PANELS_MAX} ticks", self.panels)
        if not CHALLENGE.fullmatch(str(self.challenge)):
            raise _refusal("challenge", "a text such as goal=agreement&with=drop.1", self.challenge)
        if not isinstance(self.words, str):
            raise _refusal("words", "a text such as title=Two+leaders", self.words)
        if not isinstance(self.show_all, bool):
            raise _refusal("show_all", "True or False", self.show_all)

    def link(self, scenario: Scenario) -> str:
        """The link that opens the run at the same event, with its title and notes."""
        playhead = "" if self.events is None else f"e={self.events}"
        fragment = "&".join(filter(None, (self.challenge, sender_fields(self), playhead)))
        return f"{self.origin}/{scenario.text}#{fragment}".removesuffix("#")


class DecisiveOptions(PictureOptions):
    """For “Copy picture and link”: the short version, or without one the decisive ticks.

    A person's own protocol gets the whole run if that fits a page, and else the decisive ticks.
    """


def sender_notes(options: PictureOptions) -> Notes:
    """The title and the notes in `options.words`."""
    return read_notes("#" + options.words.removeprefix("#"))


def sender_names(options: PictureOptions) -> Names:
    """The names and labels of a drawn diagram in `options.words`."""
    return read_names("#" + options.words.removeprefix("#"))


def sender_fields(options: PictureOptions) -> str:
    """All that is readable in `options.words`, as Parley writes it in a fragment."""
    return "&".join(filter(None, (sender_notes(options).fields, sender_names(options).fields)))


def site_name(options: PictureOptions) -> str:
    """For a picture's footer: the host of `options.origin`, or else “Parley”."""
    return options.origin.partition("://")[2] or "Parley"


def parse_ticks(text: str) -> tuple[int, int] | None:
    """The first and the last tick in a text such as “10-40”; None for any other text.

    Raises Malformed if the last tick is before the first.
    """
    found = re.fullmatch("([0-9]{1,9})-([0-9]{1,9})", text)
    ticks = (int(found[1]), int(found[2])) if found else None
    if ticks and not _is_range(ticks):
        raise _refusal("ticks", RANGE, text)
    return ticks


def parse_panels(text: str) -> tuple[int, ...]:
    """The ticks in a text such as “8,17,26”; none if it is empty. Raises Malformed."""
    ticks = text.replace(",", " ").split()
    if len(ticks) > PANELS_MAX or not all(re.fullmatch("[0-9]{1,9}", one) for one in ticks):
        allowed = f"at most {PANELS_MAX} ticks, such as 8,17,26"
        raise Malformed(f"The panels of a storyboard must be {allowed}, not “{text[:60]}”.")
    return tuple(map(int, ticks))


def _are_counts(value: object) -> bool:
    return isinstance(value, tuple) and all(map(_is_count, value))


def _is_count(value: object) -> bool:
    return type(value) is int and value >= 0


def _is_range(value: object) -> bool:
    if not isinstance(value, tuple) or len(value) != 2:
        return False
    return all(map(_is_count, value)) and value[0] <= value[1]


def _refusal(name: str, allowed: str, value: object) -> Malformed:
    return Malformed(f"The option “{name}” must be {allowed}, not “{str(value)[:60]}”.")


DEFAULT_OPTIONS: Final = PictureOptions()
