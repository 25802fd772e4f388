"""The account of a run: what its faults did, as far as replays show it.

A fault is its index among the run's faults, which are in the order of their onsets. A `seq` is the
number of an event. The only texts in these records are the protocol's own.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from enum import Enum, IntEnum, auto
from typing import Final, Literal, NamedTuple

from protocols.kernel.simulation.event import Event
from protocols.story.facts.faults import RunFault

BLOCKED: Final = ("Waiting", "Stuck")
SEVERITY: Final = (*BLOCKED, "Inconsistent", "Lost", "Broken")
FaultSet = frozenset[int]


class Weight(IntEnum):
    """How much a step matters. The label of a decisive one has a filled mark."""

    TIMEOUT = auto()
    LABEL = auto()
    DECISIVE = auto()
    HOLDER = auto()


class Step(NamedTuple):
    """What these nodes do in one tick. `kind` does not depend on its values.

    `name` is that of the timer, or of the status that the nodes now hold.
    """

    at: int
    seq: int
    nodes: tuple[str, ...]
    weight: Weight
    kind: tuple[str, ...]
    label: str
    name: str
    is_honest: bool


class Finding(NamedTuple):
    """The causes of a problem at the tick `at`. Each of `sets` gives it, and no smaller part does.

    Each of `others` would give a problem too, and each of `obstacles`, which are among them, one
    that stays. Without the `involved` faults, the problem would be of another kind, or at fewer
    nodes. Those in `kept` were in every replay. `tried` says which faults were left out in turn;
    with "none" there are no sets.
    """

    at: int
    faults: Sequence[RunFault]
    tried: Literal["all", "latest", "none"]
    sets: Sequence[FaultSet] = ()
    others: Sequence[FaultSet] = ()
    obstacles: Sequence[FaultSet] = ()
    involved: Sequence[int] = ()
    kept: FaultSet = frozenset()

    @property
    def causes(self) -> list[int]:
        """The faults in `sets`."""
        return united(self.sets)

    @property
    def further(self) -> list[int]:
        """The faults that are only in `others`."""
        return sorted({*united(self.others)} - {*self.causes})


class Episode(NamedTuple):
    """A problem from the tick `at` to `end`, which is None while it lasts.

    `text` is its first sentence. `is_present`: the situation still shows that problem. `broken`
    names the violated property. `finding` has the causes at its onset, and `latest` at its end.
    """

    word: str
    at: int
    seq: int
    end: int | None
    text: str
    is_present: bool
    broken: str
    finding: Finding
    latest: Finding

    @property
    def has_new_causes(self) -> bool:
        """Whether other faults have taken over from the first ones. A violation stays theirs."""
        enough = [*self.latest.sets, *self.latest.others]
        are_enough = self.finding.sets and all(one in enough for one in self.finding.sets)
        return bool(self.latest.causes) and not (are_enough or self.broken)


class NoEffect(NamedTuple):
    """A fault has changed nothing up to the tick `until`, which is None while that is now.

    `is_final`: it has left no difference that could show later. `is_idle`: the nodes have had
    nothing to do since before its onset.
    """

    until: int | None
    is_final: bool
    is_idle: bool


class Row(NamedTuple):
    """A fault. `held` has the statuses that nodes held just before it, such as “leader”.

    `hit` is the first message that it dropped, moved or falsified, with the label of its arrow.
    """

    fault: int
    held: tuple[tuple[str, str], ...] = ()
    hit: tuple[Event, str] | None = None
    no_effect: NoEffect | None = None


class Group(NamedTuple):
    """Faults that act at the same time, and what they did together.

    `is_unchanged`: the nodes without a fault take the same decisive steps as without the group.
    `goes_on`: the run has done what it would do without the group, and has no problem ahead;
    `progress` is a step that shows it.
    `is_partial`: some nodes make progress during a lasting problem. `blockers` would make a new
    request wait. `saved` is the sentence of “Try this”. Past the limit of work, `is_judged` is off.
    """

    rows: Sequence[Row]
    episodes: Sequence[Episode] = ()
    reactions: Sequence[Step] = ()
    is_unchanged: bool = False
    goes_on: bool = False
    progress: Step | None = None
    is_tolerated: bool = False
    is_partial: bool = False
    blockers: Finding | None = None
    saved: str = ""
    is_judged: bool = True

    @property
    def acting(self) -> list[int]:
        """The members that are not known to have had no effect."""
        return [one.fault for one in self.rows if not one.no_effect]

    @property
    def is_survived(self) -> bool:
        """Whether tolerated faults have acted, there was never a problem, and the run goes on."""
        return self.goes_on and self.is_tolerated and not (self.episodes or self.blockers)


class Account(NamedTuple):
    """All faults up to one tick, in their groups."""

    faults: Sequence[RunFault]
    groups: Sequence[Group]


class Claim(Enum):
    """What a title says of its faults."""

    CAUSE = auto()
    COINCIDE = auto()
    WOULD_BLOCK = auto()
    NO_EFFECT = auto()
    RECOVERED = auto()
    SURVIVED = auto()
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
        is_present = worst.end is None and worst.has_new_causes
        causes = (worst.latest if is_present else worst.finding).causes
        return Gist(Claim.CAUSE if causes else Claim.COINCIDE, causes or everything, worst)
    if blockers := groups[-1].blockers:
        return Gist(Claim.WOULD_BLOCK, blockers.causes)
    acting = [group for group in groups if group.acting]
    if not acting:
        return Gist(Claim.NO_EFFECT, everything)
    acted = [one for group in acting for one in group.acting]
    if worst and (causes := worst.finding.causes):
        has_recovered = acting[-1].goes_on
        return Gist(Claim.RECOVERED, acted) if has_recovered else Gist(Claim.CAUSE, causes, worst)
    if all(group.is_survived for group in acting):
        return Gist(Claim.SURVIVED, acted)
    return Gist(Claim.NOTHING, everything)


def _importance(episode: Episode) -> tuple[bool, bool, int]:
    return episode.word == "Broken", episode.end is None, SEVERITY.index(episode.word)


def united(sets: Iterable[FaultSet]) -> list[int]:
    """The faults that are in any of the sets, in order."""
    return sorted(frozenset[int]().union(*sets))
