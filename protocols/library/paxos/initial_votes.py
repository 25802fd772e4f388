"""Paxos: the state in which the nodes start, from a text such as `1x-1x.2-0`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from .._shared.paxos import paxos_ballots
from .._shared.paxos.paxos_ballots import Vote

if TYPE_CHECKING:
    from . import Paxos

NOTHING_ACCEPTED: Final = "none"
BALLOT_MAX: Final = 999
VALUE_MAX_CHARS: Final = 8

_ACCEPTOR: Final = re.compile(
    r"(?:0|(?P<ballot>[0-9]+)(?P<value>[A-Za-z][A-Za-z0-9]*))(?:\.(?P<promised>[0-9]+))?"
)


class Disk(NamedTuple):
    """What an acceptor has persisted."""

    accepted: Vote | None = None
    promised: int = 0


def read_disks(text: str) -> list[Disk]:
    """One for each acceptor. Raises ValueError with the reason."""
    disks = [_disk(part, f"A{number}") for number, part in enumerate(text.split("-"), 1)]
    if found := paxos_ballots.ballot_with_two_values(("", vote) for vote in _votes(disks)):
        both = "ballot {} has the values {} and {}".format(*found)
        raise ValueError(f"{both}, but only one value is proposed in a ballot")
    return disks


def _disk(text: str, acceptor: str) -> Disk:
    found = _ACCEPTOR.fullmatch(text)
    if not found:
        forms = "a ballot and a value that begins with a letter, like 2x, or 0 for no value"
        raise ValueError(f"{acceptor} needs {forms}")
    ballot, value = int(found["ballot"] or 0), found["value"]
    promised = int(found["promised"] or ballot)
    if (value and not ballot) or max(ballot, promised) > BALLOT_MAX:
        raise ValueError(f"the ballots of {acceptor} must be from 1 to {BALLOT_MAX}")
    if value and len(value) > VALUE_MAX_CHARS:
        raise ValueError(f"the value of {acceptor} has more than {VALUE_MAX_CHARS} characters")
    if promised < ballot:
        accepted = f"{acceptor} has accepted ballot {ballot}"
        raise ValueError(f"{accepted}, so its promise cannot be the lower ballot {promised}")
    return Disk((ballot, value) if value else None, promised)


def _votes(disks: list[Disk]) -> list[Vote]:
    return sorted({disk.accepted for disk in disks if disk.accepted})


def acceptor_fields(disk: Disk) -> dict[str, Any]:
    """An acceptor's earlier votes are unknown, so its history has only the latest one."""
    return {**disk._asdict(), "votes": [disk.accepted] if disk.accepted else []}


def proposer_fields(disks: list[Disk], index: int, proposers: int) -> dict[str, Any]:
    """A proposer has used those of the given ballots that belong to it.

    It also knows the highest accepted ballot. The text need not list the quorum that has promised
    this ballot, and without these promises a lower ballot could still succeed.
    """

    def is_own(ballot: int) -> bool:
        return paxos_ballots.next_ballot(index, proposers, ballot - 1) == ballot

    votes = _votes(disks)
    proposed = [vote for vote in votes if is_own(vote[0])]
    used = [*(ballot for ballot, _ in votes), *(disk.promised for disk in disks)]
    return {
        "ballot": max(filter(is_own, used), default=0),
        "seen": votes[-1][0] if votes else 0,
        "proposed": proposed,
        "wished": sorted({value for _, value in proposed}),
    }


def proof_of_unreachability(protocol: Paxos) -> str | None:
    """Checks only that no higher ballot contradicts a chosen value, which unsafe quorums allow."""
    if not protocol.sizes.intersect:
        return None
    disks = protocol.initial_disks
    chosen = paxos_ballots.chosen_votes((_votes([disk]) for disk in disks), protocol.sizes.votes)
    found = paxos_ballots.replaced_choice(chosen, (("", vote) for vote in _votes(disks)))
    if not found:
        return None
    (ballot, value), _, (later, other) = found
    return f"Value {value} is chosen in ballot {ballot}, so ballot {later} cannot propose {other}."
