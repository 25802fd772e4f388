"""Finds the ticks in which many nodes send each other one kind of message, as the stage does."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from itertools import permutations
from typing import Final, NamedTuple

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.simulation.event import Event
from protocols.pictures.content.messages import Arrow
from protocols.pictures.content.shared_labels import group_name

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


def margin_label(
    protocol: Protocol, exchange: list[Arrow], ordinary: list[Arrow]
) -> MarginLabel | None:
    """The label of most `ordinary` messages, or else the short one of each sender's broadcast."""
    if not ordinary:
        return None
    counts = Counter(one.label for one in ordinary)
    ((text, count),) = counts.most_common(1)
    named = [one for one in ordinary if one.label == text]
    if 2 * count <= len(ordinary):
        named = sorted(ordinary, key=lambda one: protocol.places[one.sender].number)
        own = {one.sender: one.label for one in named}
        text = ", ".join(own.values())
        is_clear = (
            len(counts) == len(own) >= NODES_MIN
            and min(counts.values()) > 1
            and len(text) <= JOINED_MAX_CHARS
        )
        if not is_clear or any(one.label != own[one.sender] for one in named):
            return None
    senders = {one.sender for one in named}
    if len(senders) < 2:
        return None
    nodes = senders | {one.receiver for one in exchange}
    is_complete = {(one.sender, one.receiver) for one in named}.issuperset(permutations(nodes, 2))
    # A liar has sent other nodes something else.
    truthful = senders - {arrow.sender for arrow in exchange if arrow.lie}
    detail = "all to all" if is_complete else f"from {group_name(protocol, truthful or senders)}"
    return MarginLabel(text, detail, named)
