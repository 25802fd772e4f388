"""Lets equal arrows, marks and notes share one label. The stage does the same."""

from __future__ import annotations

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from typing import Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.seat import Seat, with_second_copies
from protocols.kernel.common.twins import PRIME, identity
from protocols.kernel.common.wording import listed
from protocols.pictures.content.event_labels import Note
from protocols.pictures.content.messages import Arrow
from protocols.pictures.content.phase_bands import Band
from protocols.pictures.content.twins import twins_among
from protocols.run import Run

LABELLED_ARROWS_MAX: Final = 30
"""a band with more arrows has no room for their labels, even if these differ"""
NAMED_NODES_MAX: Final = 4
NAMES_MAX_CHARS: Final = 22
REGULAR_NOUN: Final = re.compile("[A-Z][a-z]*[^hsxy]")
"""a word whose plural ends in a plain “s”"""
NOTED_NODES_MAX: Final = 2
"""more nodes with an equal note in one tick share it"""


def shared_arrow_labels(
    protocol: Protocol, arrows: Sequence[Arrow], bands: Sequence[Band], now: int
) -> dict[int, str]:
    """The labels that replace those of arrows, by `Arrow.sent`; empty where a band says all."""
    shared = {one.sent: "" for one in _named_by_bands(arrows, bands, now)}
    replies: defaultdict[Hashable, list[Arrow]] = defaultdict(list)
    for one in arrows:
        is_plain = one.fate == "delivered" and not one.faults and one.sent not in shared
        if is_plain and one.look.weight == "reply" and one.label:
            replies[one.receiver, one.end_at, one.label].append(one)
    for equal in replies.values():
        senders = {one.sender for one in equal}
        if len(senders) > 1:
            who = group_name(protocol, senders, besides=equal[0].receiver)
            shared |= {one.sent: f"{one.label} from {who}" for one in equal}
    return shared


def _named_by_bands(arrows: Iterable[Arrow], bands: Sequence[Band], now: int) -> list[Arrow]:
    inside: defaultdict[int, list[Arrow]] = defaultdict(list)
    for one in arrows:
        place = bisect_right(bands, one.sent_at, key=lambda band: band.start) - 1
        is_inside = place >= 0 and one.last_tick(now) <= bands[place].end
        replaced = one.look.phase and one.look.phase["replaces_label"]
        if is_inside and replaced:
            inside[place].append(one)
    named: list[Arrow] = []
    for group in inside.values():
        plain = [one for one in group if not (one.faults or one.rescheduled or one.fate == "you")]
        if len(group) > LABELLED_ARROWS_MAX:
            named += [one for one in group if one.fate != "you" and not one.delayed]
        elif len({one.look.label for one in plain}) == 1:
            named += plain
    return named


def with_shared_notes(
    run: Run, notes: dict[int, list[Note]], twins: Mapping[str | None, int]
) -> dict[int, list[Note]]:
    """The notes by event. Of equal marks or many equal notes in a tick, only the leftmost has
    words. Each random choice keeps its own, and so does each copy of a twin after its event in
    `twins`.
    """
    protocol = run.scenario.protocol
    equal: defaultdict[tuple[int, Note], dict[str, int]] = defaultdict(dict)
    for number, of_event in notes.items():
        event = run.events[number]
        if number > twins.get(event.node, number):
            continue
        for note in of_event:
            is_action = note.kind == "action" and event.kind != "coin-tossed"
            if note.text and not note.is_fact and (note.kind == "moment" or is_action):
                equal[event.at, note].setdefault(event.node or "", number)
    words: dict[tuple[int, Note], str] = {}
    for (_, note), numbers in equal.items():
        if note.kind == "action" and len(numbers) <= NOTED_NODES_MAX:
            continue
        first, *others = sorted(numbers, key=lambda node: protocol.places[node].number)
        words |= {(numbers[node], note): "" for node in others}
        if others and note.kind == "moment":
            who = group_name(protocol, numbers.keys())
            said = f"{who} {note.plural}" if note.plural else f"{who}: {note.text}"
            words[numbers[first], note] = said
    return {
        number: [one._replace(text=words.get((number, one), one.text)) for one in of_event]
        for number, of_event in notes.items()
    }


def group_name(protocol: Protocol, nodes: Collection[str], besides: str = "") -> str:
    """Names the nodes: “Site 2”, “both”, “all 3”, “Sites 2 and 3” if short, or else “5 sites”."""
    places = with_second_copies(protocol.places, twins_among(nodes))
    seats = {node: place.seat for node, place in places.items()}
    present = {identity(node) for node in (besides, *nodes)}  # one copy stands for its twin
    some = [seat for node, seat in seats.items() if node in nodes]
    if len(some) == 1:
        return some[0].title
    if _are_all(some, [seat for node, seat in seats.items() if identity(node) not in present]):
        return "both" if len(some) == 2 else f"all {len(some)}"
    stem = _stem(some[0])
    has_noun = REGULAR_NOUN.fullmatch(stem) and all(
        _stem(one) == stem and one.title.startswith(f"{stem} ") for one in some
    )
    names = (one.title.removeprefix(f"{stem} " if has_noun else "") for one in some)
    named = (f"{stem}s " if has_noun else "") + listed(names)
    if len(some) <= NAMED_NODES_MAX and len(named) <= NAMES_MAX_CHARS:
        return named
    return f"{len(some)} {stem.lower() if has_noun else 'node'}s"


def _are_all(some: Sequence[Seat], others: Sequence[Seat]) -> bool:
    """Whether no node is left out that a reader would count among them: one with their role or
    their kind of title, or any at all if they differ in both or are called “Node”.
    """

    def is_kin(seat: Seat) -> bool:
        return seat.role is some[0].role or _stem(seat) == _stem(some[0])

    is_one_kind = _stem(some[0]) != "Node" and all(map(is_kin, some))
    return not others or (is_one_kind and not any(map(is_kin, others)))


def _stem(seat: Seat) -> str:
    """“Site” of “Site 2”, and “S” of “S2”."""
    return re.sub(r" \S{1,3}$|\d+$", "", seat.title.removesuffix(PRIME))
