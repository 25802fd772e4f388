"""Finds the ticks in which many nodes send each other one kind of message, as the stage does."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from itertools import permutations
from typing import Final, NamedTuple

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.twins import identity
from protocols.kernel.simulation.event import Event
from protocols.pictures.messages import Arrow
from protocols.pictures.shared_labels import group_name

NODES_MIN: Final = 3  # that send, and that receive
JOINED_MAX_CHARS: Final = 24


class MarginLabel(NamedTuple):
    """It stands for the labels of these arrows. `detail` is “all to all”, or names the senders."""

    text: str
    detail: str
    arrows: list[Arrow]


def find_exchanges(arrows: Iterable[Arrow], events: Sequence[Event]) -> list[list[Arrow]]:
    """The messages of each exchange."""
    groups: defaultdict[tuple[int, str], list[Arrow]] = defaultdict(list)
    for one in arrows:
        if one.look.weight != "quiet" and (body := events[one.sent].body) is not None:
            groups[one.sent_at, body.kind].append(one)
    return [
        group
        for group in groups.values()
        if len({one.sender for one in group}) >= NODES_MIN
        and len({one.receiver for one in group}) >= NODES_MIN
    ]


def margin_label(protocol: Protocol, ordinary: list[Arrow]) -> MarginLabel | None:
    """The label of most of these messages, or else that of each sender if they are short."""
    if not ordinary:
        return None
    ((text, count),) = Counter(one.label for one in ordinary).most_common(1)
    named = [one for one in ordinary if one.label == text]
    if 2 * count <= len(ordinary):
        named = sorted(ordinary, key=lambda one: protocol.places[one.sender].number)
        own = {one.sender: one.label for one in named}
        text = ", ".join(own.values())
        is_clear = len({*own.values()}) == len(own) and len(text) <= JOINED_MAX_CHARS
        if not is_clear or any(one.label != own[one.sender] for one in named):
            return None
    senders = {one.sender for one in named}
    if len(senders) < 2:
        return None
    pairs = {(identity(one.sender), identity(one.receiver)) for one in named}
    is_complete = pairs.issuperset(permutations({node for pair in pairs for node in pair}, 2))
    detail = "all to all" if is_complete else f"from {group_name(protocol, senders)}"
    return MarginLabel(text, detail, named)
