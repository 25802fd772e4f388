"""Reads the patterns with which a caption names the messages to draw."""

from __future__ import annotations

import re
from fnmatch import fnmatchcase
from typing import Final, NamedTuple

from protocols.kernel.authoring.preset import Caption
from protocols.kernel.simulation.event import Event

WITH_TICKS: Final = re.compile(r"(.*)@(\d{1,9})(?:-(\d{1,9}))?")


class MessagePattern(NamedTuple):
    """`name` is a pattern of `sender~receiver.Kind`; `ticks` are those of the send, if given."""

    written: str
    name: str
    ticks: range | None

    def matches(self, send: Event) -> bool:
        """Compares it with the message's name, with and without its number."""
        if self.ticks is not None and send.at not in self.ticks:
            return False
        body = send.body or send.honest
        names = (send.message or "", f"{send.sender}~{send.receiver}.{body.kind if body else ''}")
        return any(fnmatchcase(name, self.name) for name in names)


def patterns_of(caption: Caption) -> list[MessagePattern]:
    """Parses those of the caption's `messages` that name what to draw."""
    return [parsed_pattern(one) for one in written_patterns(caption) if not one.startswith("-")]


def exclusions_of(caption: Caption) -> list[MessagePattern]:
    """Parses those that name what to leave out."""
    return [parsed_pattern(one[1:]) for one in written_patterns(caption) if one.startswith("-")]


def written_patterns(caption: Caption) -> list[str]:
    """Splits the caption's `messages`, which spaces separate."""
    given = caption.messages if isinstance(caption.messages, str) else " ".join(caption.messages)
    return list(dict.fromkeys(given.split()))


def parsed_pattern(written: str) -> MessagePattern:
    """Separates the name from the ticks."""
    if found := WITH_TICKS.fullmatch(written):
        return MessagePattern(
            written, found[1], range(int(found[2]), int(found[3] or found[2]) + 1)
        )
    return MessagePattern(written, written, None)
