"""The account of a run: what its faults did, as far as replays show it.

A fault is its index among the run's faults, which are in the order of their onsets. A `seq` is the
number of an event. The only texts in these records are the protocol's own.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from enum import Enum, IntEnum, auto
from typing import Final, Literal, NamedTuple

from protocols.kernel.authoring.message import Message
from protocols.kernel.simulation.event import Event
from protocols.story.facts.faults import Incident, RunFault

BLOCKED: Final = ("Waiting", "Stuck")
SEVERITY: Final = (*BLOCKED, "Inconsistent", "Lost", "Broken")
FaultSet = frozenset[int]


class Weight(IntEnum):
    """How much a step matters. The label of a decisive one has a filled mark."""

    MESSAGE = auto()
    TIMEOUT = auto()
    LABEL = auto()
    FORMER_HOLDER = auto()
    DECISIVE = auto()
    HOLDER = auto()


class Held(NamedTuple):
    """A status that others may want. The name is empty if a node has none."""

    name: str = ""
    is_office: bool = False


class Step(NamedTuple):
    """What these nodes do in one tick. `kind` does not depend on its values.

    `name` is that of the message, of the timer, or of the status that the nodes take or give up.
    `sent` has the message, its receiver, and the message that the sender was handling.
    `is_office`: that status is one.
    """

    at: int
    seq: int
    nodes: tuple[str, ...]
    weight: Weight
    kind: tuple[str, ...]
    label: str
    name: str
    is_honest: bool
    sent: tuple[Message, str, Message | None] | None = None
    is_office: bool = False


class Finding(NamedTuple):
    """The causes of a problem at the tick `at`. Each of `sets` gives it, and no smaller part does.

    `is_shared`: each set gives only a part of the problem. Without the `involved` faults, it would
    be of another kind, or at fewer nodes. Each of `others` would give a problem too, and each of
    `obstacles`, which are among them, one that stays. `remaining` is the word of the problem that
    is left without the causes. The faults in `kept` were in every replay. `tried` says which were
    left out in turn; with "none" there are no sets. Without the `timings`, the problem is gone.
    With "bug" the problem needs the deliberate bug, which is only `involved` if there are no sets.
    Of the kept faults, the sets need only those in `needed`, which is None if that is unknown.
    """

    at: int
    faults: Sequence[RunFault]
    tried: Literal["all", "latest", "bug", "none"]
    sets: Sequence[FaultSet] = ()
    others: Sequence[FaultSet] = ()
    obstacles: Sequence[FaultSet] = ()
    remaining: str = ""
    is_shared: bool = False
    involved: Sequence[int] = ()
    kept: FaultSet = frozenset()
    foreseen: str = ""  # the sentence of a problem that only a new request would have
    timings: Sequence[Incident] = ()
    needed: Sequence[int] | None = None

    @property
    def may_need_kept(self) -> bool:
        """Whether the sets are known to be enough only together with all kept faults."""
        return bool(self.kept) and self.needed is None

    @property
    def causes(self) -> list[int]:
        """The faults in `sets`."""
        return united(self.sets)

    @property
    def further(self) -> list[int]:
        """The faults that are only in `others`."""
        return sorted({*united(self.others)} - {*self.causes})

    def in_the_way(self, word: str) -> list[int]:
        """The further faults, if they last and would block the run as the causes do."""
        do_last = all(self.faults[one].until is None for one in self.further)
        return (
            self.further
            if do_last and word == "Waiting" and self.remaining in ("", *BLOCKED)
            else []
        )


class Episode(NamedTuple):
    """A problem from the tick `at` to `end`, which is None while it lasts.

    A wait goes on after its obstacle's `end`, until `served_at`. That is None while it is unknown.
    `text` is an early sentence of it. `has_changed`: it was later of another kind. `broken`
    names the violated property. `finding` has the causes at its onset, and `latest` at its end.
    `has_new_request`: one has come since its onset, and the situation may be about that one.
    `is_repaired`: it has ended with a fault.
    `is_overtaken`: it has ended with a new fault or request, so the nodes may not have solved it.
    `also_broken` has the further violated properties, each with its first tick.
    """

    word: str
    at: int
    seq: int
    end: int | None
    served_at: int | None
    text: str
    has_changed: bool
    has_new_request: bool
    broken: str
    finding: Finding
    latest: Finding
    latest_seq: int
    is_repaired: bool
    is_overtaken: bool
    also_broken: tuple[tuple[str, int], ...] = ()

    @property
    def has_new_causes(self) -> bool:
        """Whether the latest causes are worth naming too. A violation stays with its first ones."""
        first, latest = self.finding, self.latest
        is_new = (
            latest.sets != first.sets if self.end is None else {*latest.causes} - {*first.causes}
        )
        return bool(latest.causes and is_new and not self.broken)


class NoEffect(NamedTuple):
    """A fault has changed nothing up to the tick `until`, which is None while that is now.

    `is_final`: it has left no difference that could show later. `is_idle`: the nodes have had
    nothing to do since before its onset. For a twin, `channels` have carried a message since.
    `has_changed_state`: it has erased or doubled the state of a node, which no message shows yet.
    """

    until: int | None
    is_final: bool
    is_idle: bool
    has_changed_state: bool
    channels: frozenset[tuple[str, str]] = frozenset()


class Row(NamedTuple):
    """A fault. `held` has the statuses that nodes held just before it, such as “leader”.

    `hit` is the first message that it dropped, moved or falsified, with the label of its arrow.
    `lies` has the first message of each named lie that a traitor has told.
    """

    fault: int
    held: tuple[tuple[str, Held], ...] = ()
    hit: tuple[Event, str] | None = None
    has_more_hits: bool = False
    is_late: bool = False  # that message arrived after its round
    missed_at: int | None = None  # the first request that came while its node was down or paused
    has_erased: bool = False  # some of its node's state
    no_effect: NoEffect | None = None
    lies: tuple[Event, ...] = ()
    still_holds: bool = False  # its node has kept that status, and has no successor


class Group(NamedTuple):
    """Faults that act at the same time, and what they did together.

    A run that has only timings has one group without rows, for its problems.

    `is_harmless`: tolerated faults have acted, there was no problem and none is ahead, and the run
    has done what it would do without them. `is_safe`: it is also the newest group, a safety
    property has had something to judge, and none was ever violated.
    `has_progress`: some nodes get on despite a lasting problem.
    `blockers` would make a new request wait. `saved` is the sentence of “Try this”.
    `is_finished`: the nodes have run all their rounds. `is_uneventful`: a replay shows no
    reaction, and no problem so far or just ahead.
    `is_stalled`: the nodes are idle, and have made none of the progress that they would have made.
    """

    rows: Sequence[Row]
    episodes: Sequence[Episode] = ()
    reactions: Sequence[Step] = ()
    is_harmless: bool = False
    is_safe: bool = False
    has_progress: bool = False
    pending: str | None = None  # what is missing for a liveness property that it delays
    blockers: Finding | None = None
    saved: str = ""
    is_uneventful: bool = False
    is_finished: bool = False
    is_stalled: bool = False

    @property
    def blamed(self) -> set[int]:
        """The faults that have a part in one of its problems."""
        findings = [self.blockers, *(f for o in self.episodes for f in (o.finding, o.latest))]
        return {n for one in findings if one for n in (*one.causes, *one.further, *one.involved)}

    @property
    def acting(self) -> list[int]:
        """The members that are not known to have had no effect."""
        return [one.fault for one in self.rows if not one.no_effect]


class Account(NamedTuple):
    """All faults up to one tick, in their groups, and the moved timers and chosen coins."""

    faults: Sequence[RunFault]
    groups: Sequence[Group]
    timings: Sequence[Incident]


class Claim(Enum):
    """What a title says of its faults."""

    CAUSE = auto()
    COINCIDE = auto()
    WOULD_BLOCK = auto()
    NO_EFFECT = auto()
    NOTHING = auto()


class Gist(NamedTuple):
    """The content of a title."""

    claim: Claim
    faults: Sequence[int]
    episode: Episode | None = None


def gist_of(account: Account) -> Gist:
    """The strongest claim that an account with at least one fault supports."""
    groups, everything = account.groups, range(len(account.faults))
    episodes = [one for group in groups for one in group.episodes]
    worst = max(reversed(episodes), key=_importance, default=None)
    if worst and (worst.end is None or worst.word in ("Lost", "Broken")):
        found = worst.latest if worst.end is None and not worst.broken else worst.finding
        causes = united(
            one for one in found.sets if found.is_shared or len(one) == len(found.sets[0])
        )
        # A later fault may change the sentence while the first cause still blocks the run.
        lasting = {one for one in worst.finding.causes if account.faults[one].until is None}
        causes = sorted({*causes, *(lasting & {*found.further})})
        return Gist(Claim.CAUSE if causes else Claim.COINCIDE, causes or everything, worst)
    if blockers := groups[-1].blockers:
        return Gist(Claim.WOULD_BLOCK, blockers.causes)
    if not any(group.acting for group in groups):
        found_none = (row.no_effect for group in groups for row in group.rows)
        has_changed_state = any(one and one.has_changed_state for one in found_none)
        return Gist(Claim.NOTHING if has_changed_state else Claim.NO_EFFECT, everything)
    causes = united((*worst.finding.sets, *worst.latest.sets)) if worst else []
    if worst and causes and worst.word != "Waiting":
        return Gist(Claim.CAUSE, causes, worst)
    return Gist(Claim.NOTHING, everything)


def _importance(episode: Episode) -> tuple[bool, bool, int]:
    return episode.word == "Broken", episode.end is None, SEVERITY.index(episode.word)


def united(sets: Iterable[FaultSet]) -> list[int]:
    """The faults that are in any of the sets, in order."""
    return sorted(frozenset[int]().union(*sets))
