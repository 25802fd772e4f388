"""The title of a run with faults."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.drawn import Drawn
from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.kernel.common.wording import capitalised, listed
from protocols.kernel.scenario.scenario import Scenario
from protocols.story.facts.account import Account, Claim, Gist, gist_of
from protocols.story.facts.faults import RunFault, kind_of_fault, planned_faults

TITLE_MAX_CHARACTERS: Final = 70
LINK_TITLE_MAX_CHARACTERS: Final = 60
NUMBERS: Final = {2: "two", 3: "three", 4: "four", 5: "five"}
CLAIMS: Final = {
    Claim.WOULD_BLOCK: "{name}: {faults} would hinder a new request",
    Claim.NO_EFFECT: "{name}: no effect {when} from {faults}",
    Claim.NOTHING: "{name} with {faults}",
}
PROBLEMS: Final = {
    "Waiting": ("{faults} keep{s} {part}{name} waiting", ""),
    "Stuck": ("{faults} leave{s} {part}{name} stuck", "{faults} caused a standstill in {name}"),
    "Inconsistent": (
        "{faults} leave{s} {name} inconsistent",
        "{faults} made {name} inconsistent",
    ),
    "Lost": ("{faults} cause{s} a loss in {name}", "{faults} caused a loss in {name}"),
    "Broken": ("{faults} break{s} {what}{name}", "{faults} broke {what}{name}"),
}
"""while the problem lasts, and once it has ended; a wait that is over gets no title"""


def has_story(protocol: Protocol) -> bool:
    """The crashes and arrivals of a drawn diagram are its content, and no faults of a run."""
    return declared_in(type(protocol), Drawn) is None


def title_of(protocol: Protocol, account: Account) -> str:
    """Empty without faults. One that is too long loses details, and is never cut."""
    if not (account.faults and has_story(protocol)):
        return ""
    titles = _titles(protocol, account, gist_of(account))
    return capitalised(next(one for one in titles if len(one) <= TITLE_MAX_CHARACTERS))


def title_of_link(scenario: Scenario) -> str:
    """“Paxos with a partition and a delay”, without simulating. Empty without faults."""
    protocol, faults = scenario.protocol, planned_faults(scenario)
    if not (faults and has_story(protocol)):
        return ""
    detailed, short = (f"{protocol.title} with {one}" for one in _namings(protocol, faults))
    return detailed if len(detailed) <= LINK_TITLE_MAX_CHARACTERS else short


def _titles(protocol: Protocol, account: Account, gist: Gist) -> Iterator[str]:
    claim, faults, episode = gist
    form = PROBLEMS[episode.word][episode.end is not None] if episode else CLAIMS[claim]
    if episode and claim is Claim.COINCIDE:
        form = f"{CLAIMS[Claim.NOTHING]}: {episode.word}"
    broken = [
        f"“{p.title}” in " for p in protocol.properties if episode and p.name == episode.broken
    ]
    ends = [n.until for g in account.groups for row in g.rows if (n := row.no_effect) and n.until]
    parts = {
        "s": "s" * (len(faults) == 1),
        "part": "part of " * account.groups[-1].has_progress,
        "when": f"up to tick {min(ends)}" if ends else "so far",
    }
    for name in (protocol.title, "the protocol"):
        for named in _namings(protocol, [account.faults[one] for one in faults]):
            for what in (*broken, ""):
                yield form.format(name=name, what=what, faults=named, **parts)


def _namings(protocol: Protocol, faults: Sequence[RunFault]) -> tuple[str, str]:
    """By their kinds, and only counted."""
    counted = _several(len(faults), "fault", "faults")
    if faults[1:] and kind_of_fault(protocol, faults[0]) == MUTATION:
        # Without the bug, the title would blame the correct protocol.
        others = _several(len(faults) - 1, "fault", "faults")
        counted = f"{counted_by_kind(protocol, faults[:1])} and {others}"
    return counted_by_kind(protocol, faults), counted


def counted_by_kind(protocol: Protocol, faults: Iterable[RunFault]) -> str:
    """“two crashes and a partition”."""
    words = (FAULT_WORDS[kind_of_fault(protocol, one)] for one in faults)
    kinds = Counter((one.noun, one.nouns) for one in words)
    return listed(_several(count, *nouns) for nouns, count in kinds.items())


def _several(count: int, noun: str, nouns: str) -> str:
    if count == 1:
        return f"{'an' if noun[0] in 'aeiou' else 'a'} {noun}"
    return f"{NUMBERS.get(count, count)} {nouns}"
