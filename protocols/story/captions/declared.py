"""Finds the captions that a scenario's author has declared, and leaves out the malformed ones."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from hashlib import sha256
from typing import Final, NamedTuple, get_args
from weakref import WeakKeyDictionary

from protocols.kernel.authoring.preset import Caption, Picture, Preset
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.errors import Refused
from protocols.kernel.common.wording import listed
from protocols.kernel.scenario.link_parser import parse_scenario
from protocols.kernel.scenario.scenario import Scenario
from protocols.story.captions.library_digests import LIBRARY_DIGESTS

CAPTIONS_MAX: Final = 20
"""of one scenario"""
TEXT_MAX_CHARS: Final = 600
"""of one caption; a phone has room for less than half of that"""
DIGEST_CHARS: Final = 12
NAMES_MAX: Final = 12
"""that a warning offers in place of a pattern that matches nothing"""

_by_scenario: WeakKeyDictionary[type[Protocol], dict[str, tuple[Caption, ...]]]
_by_scenario = WeakKeyDictionary()


class Mistake(NamedTuple):
    """What is wrong with a caption. `text` is the caption's, if it has one, to find its line."""

    text: str
    sentence: str


def captions_of(scenario: Scenario) -> tuple[Caption, ...]:
    """Gives the usable captions of the preset that this scenario is; none for any other run."""
    protocol = type(scenario.protocol)
    if scenario.live:
        return ()
    if protocol not in _by_scenario:
        found: dict[str, tuple[Caption, ...]] = {}
        for preset in protocol.presets:
            if captions := checked(preset)[0]:
                with suppress(Refused):
                    found.setdefault(scenario_of(protocol, preset).text, captions)
        _by_scenario[protocol] = found
    known = _by_scenario[protocol]
    return known.get(scenario.text, ()) if known else ()


def scenario_of(protocol: type[Protocol], preset: Preset) -> Scenario:
    """Parses the preset's query. Raises Refused."""
    return parse_scenario(f"{protocol.slug()}/?{preset.query}", lambda _: protocol)


def checked(preset: Preset) -> tuple[tuple[Caption, ...], list[Mistake]]:
    """Separates the captions that can be shown from the mistakes that need no run to find."""
    given: object = preset.captions
    if isinstance(given, Caption) or not isinstance(given, tuple | list):
        said = "`captions` must be a tuple of captions, as in `captions=(Caption(4, “…”),)`."
        return (), [Mistake("", said)]
    usable: list[Caption] = []
    mistakes = []
    for caption in given:
        if not isinstance(caption, Caption):
            said = f"`captions` has a {type(caption).__name__}. Write `Caption(tick, text)`."
            mistakes.append(Mistake("", said))
        elif said := _wrong_type(caption) or _wrong_form(caption, usable):
            mistakes.append(Mistake(str(caption.text), f"{said} The caption is not shown."))
        else:
            usable.append(caption)
    return tuple(usable), mistakes


def _wrong_type(caption: Caption) -> str:
    fields: dict[str, object] = caption._asdict()
    for name, value in fields.items():
        if name in ("tick", "start"):
            is_right = (type(value) is int and value >= 0) or (name == "start" and value is None)
            expected = "a tick, such as 12"
        elif name == "picture":
            is_right, expected = value in get_args(Picture), "“diagram”, “view” or “map”"
        elif name == "end":
            is_right = isinstance(value, str) and len(value.split()) <= 1
            expected = "a node's id or one pattern of a message"
        elif name in ("text", "view"):
            is_right, expected = isinstance(value, str), "a text"
        else:
            parts = value if isinstance(value, tuple | list) else [value]
            is_right = all(isinstance(part, str) for part in parts)
            expected = "a text or a tuple of texts"
        if not is_right:
            return f"A caption's `{name}` must be {expected}, not {value!r}."
    return ""


def _wrong_form(caption: Caption, earlier: list[Caption]) -> str:
    if not 0 < len(caption.text.strip()) <= TEXT_MAX_CHARS:
        length = len(caption.text.strip())
        return f"A caption's text needs 1 to {TEXT_MAX_CHARS} characters, and one has {length}."
    if caption.start is not None and caption.start > caption.tick:
        return f"A caption starts at tick {caption.start}, after its last tick {caption.tick}."
    if earlier and caption.tick < earlier[-1].tick:
        return f"A caption for tick {caption.tick} follows one for tick {earlier[-1].tick}."
    if len(earlier) >= CAPTIONS_MAX:
        return f"A scenario can have {CAPTIONS_MAX} captions, and this one has more."
    return ""


def no_match(subject: str, noun: str, names: Iterable[str]) -> str:
    known = [f"“{name}”" for name in dict.fromkeys(names)]
    if len(known) > NAMES_MAX:
        known[NAMES_MAX:] = [f"{len(known) - NAMES_MAX} more"]
    offered = listed(known) if known else "none"
    return f"{subject} of a caption matches no {noun}. Its step has {offered}."


def key_of(captions: tuple[Caption, ...]) -> str:
    """Names these captions in LIBRARY_DIGESTS."""
    written = "\n".join(f"{caption.tick} {caption.text}" for caption in captions)
    return sha256(written.encode(errors="replace")).hexdigest()[:DIGEST_CHARS]


def describes(captions: tuple[Caption, ...], digest: str) -> bool:
    """Tells whether the captions may be shown for a run with this digest of events.

    A copy of a library protocol keeps its captions when somebody edits its rules, and they would
    then tell of another run. Captions that a person has written or changed are that person's.
    """
    return digest.startswith(LIBRARY_DIGESTS.get(key_of(captions), ""))
