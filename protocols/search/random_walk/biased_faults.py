"""The random faults and delays of a walk, within the allowed number of faults.

They are recorded as interventions, so the run can be repeated as an ordinary scenario.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault, Fault, HardwareFault
from protocols.kernel.authoring.strategy import person
from protocols.kernel.common.names import link_name, name_parts, numbered
from protocols.kernel.common.randomness import KeyedRandom
from protocols.kernel.common.values import text
from protocols.kernel.scenario import intervention as do
from protocols.kernel.scenario.intervention import Intervention, Request
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.live_run import LiveRun
from protocols.kernel.simulation.schedule import schedule
from protocols.search.random_walk.random_stream import RandomStream

SOON: Final = (0, 0, 0, 1, 4, 15, 30)
"""ticks after which a crashed node may restart: most violations need a quick restart"""
SPANS: Final = (3, 8, 25)
"""extra ticks of a slow channel or a late message, at most"""
WINDOWS: Final = (2, 6, 20)
"""ticks within which all requests are made; or the length of the previous run"""
OFTEN: Final = (0, 10, 30)
"""percentages of messages that are late and of timers that fire early"""
FEW: Final = 5
"""most walks have fewer slow channels and late messages than this"""
STOPS: Final[dict[AnyFault, type[do.Crash | do.PowerLoss]]] = {
    HardwareFault.POWER_LOSS: do.PowerLoss,
    Fault.CRASH: do.Crash,
}
"""the faults after which a node is down"""
CRASHES: Final = (*STOPS, Fault.RECOVER)
APART: Final = 15
FAR: Final = 40
BEHAVIOURS: Final = ("honest", "silent", "lying")


class PreviousRun(NamedTuple):
    """What a walk knows of the one before: the names of its messages, and its last tick."""

    sent: tuple[str, ...] = ()
    ended: int = 10


def pick_faults(
    faults: Mapping[AnyFault, int], most: int | None, stream: RandomStream
) -> Counter[AnyFault]:
    """Some of the allowed faults, at most `most` of all kinds together."""
    left = list(Counter(faults).elements())
    while most is not None and len(left) > most:
        left.pop(stream.below(len(left)))
    return Counter(left)


def split_faults(
    faults: Counter[AnyFault], stream: RandomStream
) -> tuple[Counter[AnyFault], Counter[AnyFault]]:
    """The faults that happen at a tick, and those that happen to a message, such as a crash after a
    send.
    """
    by_message = faults.copy()
    by_message[Fault.CRASH] = stream.below(faults[Fault.CRASH] + 1)
    if power_losses := faults[HardwareFault.POWER_LOSS]:
        by_message[HardwareFault.POWER_LOSS] = stream.below(power_losses + 1)
    by_message[Fault.RECOVER] = min(sum(by_message[kind] for kind in STOPS), faults[Fault.RECOVER])
    return faults - Counter({kind: by_message[kind] for kind in CRASHES}), by_message


def random_faults(
    scenario: Scenario, faults: Mapping[AnyFault, int], stream: RandomStream, previous: PreviousRun
) -> Iterator[Intervention]:
    """The scenario's requests at other ticks, faults of nodes at random ticks, and traitors."""
    window = stream.choice((*WINDOWS, previous.ended))
    for one in scenario.do:
        yield one._replace(at=stream.below(window + 1)) if isinstance(one, Request) else one
    later = max(window, stream.choice((*WINDOWS[1:], previous.ended)))
    back = faults.get(Fault.RECOVER, 0)
    stops = [stop for kind, stop in STOPS.items() for _ in range(faults.get(kind, 0))]
    for number, stop in enumerate(stops):
        node, tick = stream.choice(list(scenario.protocol.places)), stream.below(later + 1)
        yield stop(node, tick, "")
        if number < back:
            yield do.Recover(node, tick + stream.choice(SOON))
    nodes = list(scenario.protocol.places)
    for _ in range(faults.get(HardwareFault.EMPTY_DISK, 0)):
        yield do.Wipe(stream.choice(nodes), stream.below(later + 1))
    for _ in range(faults.get(Fault.TRAITOR, 0)):
        traitor = nodes.pop(stream.below(len(nodes)))
        yield from _traitor(scenario, traitor, stream, previous.sent)


def _traitor(
    scenario: Scenario, traitor: str, stream: RandomStream, sent: tuple[str, ...]
) -> Iterator[Intervention]:
    """A traitor with a strategy, or with a behaviour of its own towards each of the others."""
    strategies = [name for name in scenario.protocol.strategies() if name != person.__name__]
    if stream.happens(50):
        yield do.Traitor(traitor, stream.choice(strategies), 0)
        return
    yield do.Traitor(traitor, person.__name__, 0)
    kinds = {kind.kind: kind for kind in scenario.protocol.messages}
    behaviours = {node: stream.choice(BEHAVIOURS) for node in scenario.protocol.places}
    for name in sent:
        channel, kind, _ = name_parts(name)
        sender, receiver = channel.split("~")
        if sender == traitor and behaviours[receiver] == "silent":
            yield do.Say(name, None)
        elif sender == traitor and behaviours[receiver] == "lying":
            domains = ((one.name, one.domain) for one in kinds[kind].fields)
            said = [(n, text(stream.choice(d.values))) for n, d in domains if d and d.values]
            yield do.Say(name, tuple(said) or None)


class BiasedDelays(KeyedRandom):
    """Random delays with some slow channels and late messages, and a fault at some of the sends."""

    def __init__(
        self, live: LiveRun, faults: Mapping[AnyFault, int], stream: RandomStream, messages: int
    ) -> None:
        """`messages` is about how many messages the run sends; faults happen to random ones of
        them.
        """
        super().__init__(live.seed, "delay")
        self.interventions: list[Intervention] = []
        self._live, self._stream, self._sent = live, stream, 0
        protocol = live.scenario.protocol
        self._longest = protocol.tolerates().delay
        if Fault.DELAY not in protocol.faults or protocol.rounds():
            self._longest = 0
        self._span = stream.choice(SPANS)
        late = stream.below(FEW) if stream.happens(50) else messages * stream.choice(OFTEN) // 100
        self._late = {1 + stream.below(messages) for _ in range(late)}
        self._channels = self._slow_channels(list(protocol.places))
        self._back = faults.get(Fault.RECOVER, 0)
        self._fates = [
            (1 + stream.below(messages), kind)
            for kind in (Fault.DROP, Fault.DUPLICATE, *STOPS)
            for _ in range(faults.get(kind, 0))
        ]

    def between(self, lo: int, hi: int, rest: str) -> int:
        """The usual delay of the message `rest`, and the extra ticks."""
        self._sent += 1
        for number, kind in self._fates:
            if number == self._sent and "*" not in rest:
                self._inject(rest, kind)
        usual = super().between(lo, hi, rest)
        more = self._channels.get(rest.partition(".")[0], 0)
        more += self._extra_ticks() if self._sent in self._late else 0
        more = more if self._longest is None else min(more, self._longest - usual)
        if more > 0:
            self.interventions.append(do.Delay(rest, more))
        return usual + max(more, 0)

    def _slow_channels(self, nodes: list[str]) -> dict[str, int]:
        """A few slow channels, or many, or all channels of one node."""
        stream = self._stream
        pairs = [f"{one}~{two}" for one in nodes for two in nodes if one != two]
        if stream.happens(APART):
            apart = stream.choice(nodes)
            return {pair: FAR for pair in pairs if apart in pair.split("~")}
        some = stream.below(FEW) if stream.happens(50) else stream.below(len(pairs) + 1)
        return {stream.choice(pairs): self._extra_ticks() for _ in range(some if pairs else 0)}

    def _extra_ticks(self) -> int:
        return 1 + self._stream.below(self._span)

    def _inject(self, name: str, kind: AnyFault) -> None:
        """A fault of this message, or of its sender right after it."""
        live, node = self._live, name.partition("~")[0]
        injected: list[Intervention] = []
        match kind:
            case Fault.DROP:
                injected.append(do.Drop(name))
            case Fault.DUPLICATE:
                injected.append(do.Copy(name, 1))
            case _:
                injected.append(STOPS[kind](node, 0, name))
                if self._back:
                    self._back -= 1
                    injected.append(
                        do.Recover(node, live.world.now + 1 + self._stream.choice(SOON))
                    )
        self.interventions += injected
        live.scenario = live.scenario._replace(do=(*live.scenario.do, *injected))
        live.schedule = schedule(live.scenario)


class EarlyTimeouts(KeyedRandom):
    """Random timers of which some fire early, at most so many of them."""

    def __init__(self, live: LiveRun, stream: RandomStream, most: int) -> None:
        self._usual = KeyedRandom(live.seed, "timer")
        self.interventions: list[Intervention] = []
        self._live, self._stream, self._left = live, stream, most
        self._often = stream.choice(OFTEN)

    def between(self, lo: int, hi: int, rest: str) -> int:
        """The usual ticks until the timer `rest` fires, or fewer."""
        return self._sooner(self._usual.between(lo, hi, rest), max(lo, 1), rest)

    def until(self, odds: int, rest: str) -> int:
        """The usual number of trials, or fewer."""
        return self._sooner(self._usual.until(odds, rest), odds, rest)

    def _sooner(self, usual: int, most: int, rest: str) -> int:
        soon = 1 + self._stream.below(most)
        if soon >= usual or not self._left or not self._stream.happens(self._often):
            return usual
        self._left -= 1
        node, name, k = rest.split("\x1f")
        self.interventions.append(
            do.Fire(numbered(f"{node}.{link_name(name)}", int(k)), self._live.world.now + soon)
        )
        return soon
