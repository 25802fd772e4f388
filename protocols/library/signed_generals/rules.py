"""Signed generals: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Message, Node, among, on_round, request, upon

from .._shared.generals.generals import ATTACK, COMMANDER, RETREAT
from . import narration

if TYPE_CHECKING:
    from . import SignedGenerals


Chain = tuple[str, ...]
"""The generals who signed an order, in the order of their signatures; the commander is first."""


class Signed(Message, label="{value}, signed", tint="value"):
    """A general shows an order with the signatures of all generals who have passed it on.

    The label “attack (C, L2)” means: the commander signed first, then Lieutenant 2.
    """

    # A traitor can change `value` only while nobody else has signed the order, and can never change
    # `chain`. The kernel enforces both rules, so the lieutenants need not check the signatures.
    value: str = among(ATTACK, RETREAT, sealed="chain")
    chain: Chain


class Commander(Node["SignedGenerals"]):
    """The commander signs an order, sends it to every lieutenant, and obeys the order himself."""

    options: ClassVar[dict[str, tuple[str, ...]]] = {"decision": (ATTACK, RETREAT)}
    player_rule = "Sign the same order for every lieutenant, and obey it yourself."
    order: str = ATTACK
    decision: str | None = None

    @on_round(1)
    def on_first_round(self, number: int, inbox: object) -> None:
        """{self} has to send a signed order to {order} to every lieutenant."""
        if self.is_second_copy:  # twins give both orders
            self.order = RETREAT if self.order == ATTACK else ATTACK
        self.broadcast(Signed(self.order, (COMMANDER,)), narration.why_command(self))

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """{self} decides to {order}."""
        if number == self.protocol.m + 2:  # the last round is over
            self.decision = self.order
            self.because(narration.why_obey_own_order(self))
        else:
            self.because(narration.why_send_nothing(self, number))


class Lieutenant(Node["SignedGenerals"]):
    """A lieutenant signs new orders, shows them to others, and obeys the only order he holds."""

    chips: ClassVar[tuple[str, ...]] = ("decision", "proved_traitor")
    options: ClassVar[dict[str, tuple[str, ...]]] = {"decision": (ATTACK, RETREAT)}
    player_rule = "Pass on each new order; obey if you hold exactly one, and otherwise retreat."
    round: int = 0
    orders: dict[str, Chain] = {}  # the paper's set V: each value, with the first chain that came
    to_show: list[str] = []  # the values to relay when the next round begins
    proved_traitor: str | None = None
    decision: str | None = None

    @upon(Signed)
    def on_signed(self, sender: str, order: Signed) -> None:
        """Accepts an order whose value is new, with as many signatures as the round's number."""
        # The signatures themselves need no check: no traitor can forge a chain (see `Signed`).
        if self.protocol.check_length and len(order.chain) != self.round:
            self.because(narration.why_refuse_order(self, order))
        elif order.value in self.orders:
            self.because(narration.why_ignore_known_order(self, order))
        else:
            self.orders[order.value] = order.chain
            self.to_show.append(order.value)
            if len(self.orders) == 2:
                self.proved_traitor = COMMANDER
            self.because(narration.why_accept_order(self, order))

    @on_round()
    def on_round_start(self, number: int, inbox: object) -> None:
        """Signs and relays the new orders of the round before; after the last round, decides."""
        new_values, self.to_show = self.to_show, []
        self.round = number
        if number == 1:
            self.narrate(f"{self.title} waits for the commander's order.")
        elif number == self.protocol.m + 2:  # the last round is over
            self.decision = self.choice()
            self.because(narration.why_decide(self))
        elif new_values:
            # The paper's k < m: an order with k lieutenants' signatures is relayed in round k + 2,
            # and the last round is m + 1.
            self.because(narration.why_relay_orders(self, new_values))
            for value in new_values:
                self.sign_and_relay(value)
        else:
            self.because(narration.why_relay_nothing(self))

    def sign_and_relay(self, value: str) -> None:
        """Sends the order to every general who has not signed it."""
        chain = (*self.orders[value], self.id)
        receivers = [other for other in self.everyone if other not in chain]
        self.send(receivers, Signed(value, chain), narration.why_relay(self, value))

    def choice(self) -> str:
        """The paper's choice(V): the only order; retreat if there is none, or if there are two."""
        return next(iter(self.orders)) if len(self.orders) == 1 else RETREAT

    @request("Show all orders again")
    def show_again(self) -> None:
        """{self} will show all his signed orders again when the next round begins."""
        if self.round > self.protocol.m:
            self.narrate(f"{self.title} cannot show any order again: the last round has begun.")
        else:
            self.to_show = list(self.orders)
