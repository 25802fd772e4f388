"""Byzantine generals: its message, and the fields and handlers of its roles."""

from __future__ import annotations

from itertools import permutations
from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Message, Node, among, on_round, upon

from .._shared.generals.generals import ATTACK, COMMANDER, RETREAT
from . import narration

if TYPE_CHECKING:
    from . import ByzantineGenerals


Path = tuple[str, ...]
"""The generals who passed a value on, the commander first: ("0", "2") is what 2 says 0 ordered."""


class Order(Message, label="{path}: {value}", tint="value"):
    """The commander sends his order to every lieutenant, and the lieutenants report the order.

    The label “Lt 2 said attack” means: the sender reports what Lieutenant 2 has told him.
    """

    path: Path
    value: str = among(ATTACK, RETREAT)


# Whenever a handler (`on_round`, `upon`) runs, the page shows one sentence: the handler's docstring
# with the names in braces filled in, unless `narrate` or `because` gives another. `because` also
# gives the reason and its source, from the `why_` functions in narration.py.
class Commander(Node["ByzantineGenerals"]):
    """The commander sends his order to every lieutenant, and obeys the order himself."""

    options: ClassVar[dict[str, tuple[str, ...]]] = {"decision": (ATTACK, RETREAT)}
    player_rule = "Give every lieutenant the same order, and obey it yourself."
    order: str = ATTACK
    decision: str | None = None

    @on_round(1)
    def on_first_round(self, number: int, inbox: object) -> None:
        """{self} has to send the order “{order}” to every lieutenant."""
        if self.is_second_copy:  # twins give both orders
            self.order = RETREAT if self.order == ATTACK else ATTACK
        self.broadcast(Order((COMMANDER,), self.order), narration.why_command(self))

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """{self} decides to {order}."""
        if number == self.protocol.m + 2:  # the last round is over
            self.decision = self.order
            self.because(narration.why_obey_own_order(self))
        else:
            self.because(narration.why_send_nothing(self, number))


class Lieutenant(Node["ByzantineGenerals"]):
    """A lieutenant reports what he hears to the other lieutenants, and obeys the majority."""

    options: ClassVar[dict[str, tuple[str, ...]]] = {"decision": (ATTACK, RETREAT)}
    player_rule = "If asked, pass on what you heard, then follow the majority; retreat on a tie."
    heard: dict[Path, str] = {}
    decision: str | None = None

    @upon(Order)
    def on_order(self, sender: str, order: Order) -> None:
        """Stores the first value that arrives along each path, and ignores copies."""
        if order.path in self.heard:
            self.because(narration.why_ignore_copy(self, sender, order))
        else:
            self.heard[order.path] = order.value
            self.because(narration.why_store(self, sender, order))

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """Relays what arrived in the round before; after the last round, decides."""
        if number == 1:
            self.narrate(f"{self.title} waits for the commander's order.")
            return
        missing = self.missing_paths(number - 1)
        self.heard.update(dict.fromkeys(missing, RETREAT))
        if number == self.protocol.m + 2:  # the last round is over
            votes = self.votes((COMMANDER,))
            self.decision = _majority(votes)
            self.because(narration.why_decide(self, votes, missing))
            return
        self.because(narration.why_relay_round(self, number - 1, missing))
        for path in self.paths(number - 1):
            report = Order((*path, self.id), self.heard[path])
            receivers = [other for other in self.everyone if other not in report.path]
            self.send(receivers, report, narration.why_relay(self, path, missing))

    def votes(self, path: Path) -> list[str]:
        """The value that came along the path, and what each other lieutenant received along it."""
        if len(path) == self.protocol.m + 1:  # OM(0): nobody has relayed this value
            return [self.heard[path]]
        others = [other for other in self.others if other not in path]
        return [self.heard[path], *(self.resolve((*path, other)) for other in others)]

    def resolve(self, path: Path) -> str:
        """The value that counts for a path: for all but the longest paths, a majority of votes."""
        is_longest = len(path) == self.protocol.m + 1
        return self.heard[path] if is_longest else _majority(self.votes(path))

    def paths(self, length: int) -> list[Path]:
        """Every path of this length along which a value can reach this lieutenant."""
        relayers = [other for other in self.others if other != COMMANDER]
        return [(COMMANDER, *rest) for rest in permutations(relayers, length - 1)]

    def missing_paths(self, longest: int) -> list[Path]:
        """The paths, up to this length, along which nothing has arrived.

        After a restart they include what the lieutenant knew before the crash.
        """
        paths = [path for length in range(longest) for path in self.paths(length + 1)]
        return [path for path in paths if path not in self.heard]


def _majority(votes: list[str]) -> str:
    """Attack if more than half of the votes say so; otherwise, also in a tie, retreat."""
    return ATTACK if 2 * votes.count(ATTACK) > len(votes) else RETREAT
