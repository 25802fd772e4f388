"""Interventions: the changes that a user made to a run.

They refer to ticks and to the stable names of messages, so an intervention stays valid when others
are added or removed. Their order does not matter. `str()` writes them as a link's `do=` does.
"""

from __future__ import annotations

from functools import lru_cache
from itertools import combinations
from typing import Final, NamedTuple

from protocols.kernel.authoring.message import Message
from protocols.kernel.common.twins import Sides
from protocols.kernel.common.values import text

NOTHING: Final = "nothing"
REAL_SPEED: Final = 100
"""the speed of a correct clock, in percent"""
RUNNING: Final = "running"
"""in place of the number of a timer's setting"""
REQUEST_TEXTS_KEPT: Final = 4_096
"""Each change of a long free play prints all its requests several times."""
Args = tuple[tuple[str, str], ...]


class Drop(NamedTuple):
    """The message (or one copy of it) is dropped."""

    copy: str

    def __str__(self) -> str:
        return f"drop:{self.copy}"


class Delay(NamedTuple):
    """The message takes `ticks` longer than it would have."""

    copy: str
    ticks: int

    def __str__(self) -> str:
        return f"delay:{self.copy}:{self.ticks}"


class Deliver(NamedTuple):
    """The message arrives at this tick, at the earliest one tick after it was sent."""

    copy: str
    at: int

    def __str__(self) -> str:
        return f"deliver:{self.copy}@{self.at}"


class Lag(NamedTuple):
    """Every message between the groups takes `ticks`, in place of the network's delay; `oneway`:
    only from the first to the second. With `kind`, only messages of that kind.
    """

    groups: tuple[tuple[str, ...], ...]
    oneway: bool
    ticks: int
    kind: str = ""

    def __str__(self) -> str:
        return f"lag:{print_groups(self.groups, self.oneway)}:{self.ticks}:{self.kind}".rstrip(":")


class Copy(NamedTuple):
    """The network delivers `extra` more copies of the message."""

    message: str
    extra: int

    def __str__(self) -> str:
        return f"copy:{self.message}" + (f":{self.extra}" if self.extra != 1 else "")


class Say(NamedTuple):
    """A traitor sends these values instead, or tells the named `lie`; `fields` None: it sends
    nothing.
    """

    message: str
    fields: Args | None
    lie: str = ""

    def __str__(self) -> str:
        said = NOTHING if self.fields is None else self.lie or print_args(self.fields)
        return f"say:{self.message}:{said}"


class Crash(NamedTuple):
    """The node crashes at a tick, or right after it has sent the message `after`."""

    node: str
    at: int
    after: str

    def __str__(self) -> str:
        return f"crash:{self.node}@{self.after or self.at}"


class PowerLoss(NamedTuple):
    """As a crash, and the node's buffered fields return to their flushed values."""

    node: str
    at: int
    after: str

    def __str__(self) -> str:
        return f"powerloss:{self.node}@{self.after or self.at}"


class Wipe(NamedTuple):
    """The node restarts with an empty disk, whether it was down or not."""

    node: str
    at: int

    def __str__(self) -> str:
        return f"wipe:{self.node}@{self.at}"


class Clock(NamedTuple):
    """From this tick on, the node's clock runs at `speed` percent of real speed."""

    node: str
    speed: int
    at: int

    def __str__(self) -> str:
        return f"clock:{self.node}:{self.speed}@{self.at}"


class Recover(NamedTuple):
    """The node restarts with its durable fields."""

    node: str
    at: int

    def __str__(self) -> str:
        return f"recover:{self.node}@{self.at}"


class Pause(NamedTuple):
    """The node does nothing between two ticks; messages to it wait."""

    node: str
    at: int
    until: int

    def __str__(self) -> str:
        return f"pause:{self.node}@{self.at}-{self.until}"


class Traitor(NamedTuple):
    """From this tick on, a strategy or a named lie replaces the messages that the node sends."""

    node: str
    strategy: str
    at: int

    def __str__(self) -> str:
        return f"traitor:{self.node}:{self.strategy}" + (f"@{self.at}" if self.at else "")


class Twin(NamedTuple):
    """From this tick on, the node runs as two copies, and each talks to one of the sides."""

    node: str
    sides: Sides
    at: int

    def __str__(self) -> str:
        return f"twin:{self.node}:{print_groups(self.sides, oneway=False)}@{self.at}"


class Cut(NamedTuple):
    """A partition: messages between the groups are dropped; `oneway`: only from the first to the
    second.
    """

    groups: tuple[tuple[str, ...], ...]
    oneway: bool
    at: int

    def __str__(self) -> str:
        return f"cut:{print_groups(self.groups, self.oneway)}@{self.at}"


class Hold(NamedTuple):
    """Messages between the groups are delayed until the next heal."""

    groups: tuple[tuple[str, ...], ...]
    oneway: bool
    at: int

    def __str__(self) -> str:
        return f"hold:{print_groups(self.groups, self.oneway)}@{self.at}"


class Heal(NamedTuple):
    """All partitions and holds end."""

    at: int

    def __str__(self) -> str:
        return f"heal@{self.at}"


class Fire(NamedTuple):
    """This setting of the timer fires at this tick, at the earliest one tick after it was set."""

    timer: str
    at: int

    def __str__(self) -> str:
        return f"fire:{self.timer}@{self.at}"


class FireRunning(NamedTuple):
    """The node's timer of this name fires at this tick, if it is running then."""

    node: str
    name: str
    at: int

    def __str__(self) -> str:
        return f"fire:{self.node}.{self.name}.{RUNNING}@{self.at}"


class Choose(NamedTuple):
    """This random choice of the node has this outcome."""

    coin: str
    outcome: str

    def __str__(self) -> str:
        return f"choose:{self.coin}:{self.outcome}"


class Request(NamedTuple):
    """The node receives a request."""

    node: str
    name: str
    args: Args
    at: int

    @lru_cache(REQUEST_TEXTS_KEPT)  # noqa: B019 (a request holds only texts)
    def __str__(self) -> str:
        args = f":{print_args(self.args)}" if self.args else ""
        return f"request:{self.node}:{self.name}{args}@{self.at}"


Intervention = (
    Drop | Delay | Deliver | Copy | Say | Crash | Recover | Pause | Traitor | Cut | Hold | Heal
    | Fire | Choose | Request | PowerLoss | Wipe | Clock | Lag | FireRunning | Twin
)  # fmt: skip


def kind_of(intervention: Intervention) -> str:
    """The keyword of the intervention in the grammar."""
    return "fire" if isinstance(intervention, FireRunning) else type(intervention).__name__.lower()


def channels(groups: tuple[tuple[str, ...], ...], oneway: bool) -> frozenset[tuple[str, str]]:
    """Each sender and receiver in different groups."""
    there = {(a, b) for one, two in combinations(groups, 2) for a in one for b in two}
    return frozenset(there if oneway else there | {(b, a) for a, b in there})


def print_args(args: Args) -> str:
    """`name=value,…` as the grammar writes it."""
    return ",".join(f"{name}={value}" for name, value in args)


def print_groups(groups: tuple[tuple[str, ...], ...], oneway: bool) -> str:
    """`a,b/c` or `a,b~c`."""
    return ("~" if oneway else "/").join(",".join(group) for group in groups)


def changed_fields(honest: Message, said: Message) -> tuple[tuple[str, str], ...]:
    """The fields in which a lie differs from the honest message, as `Say` takes them."""
    pairs = zip(honest.pairs(), said.pairs(), strict=True)
    return tuple((name, text(new)) for (name, old), (_, new) in pairs if old != new)
