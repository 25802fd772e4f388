"""A scenario: protocol, parameters, network, seed and interventions. Nothing else influences a run.

It is parsed from and printed to a query string that people can read and edit. Equal scenarios print
equally, and no character needs escaping.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.given_state import given_states, state_texts
from protocols.kernel.authoring.mutation import MUTATION, NONE
from protocols.kernel.authoring.protocol import Network, Protocol
from protocols.kernel.authoring.seat import Place, with_second_copies
from protocols.kernel.common.errors import LinkFull, NotEnabled
from protocols.kernel.common.limits import text_max_chars, ticks_max
from protocols.kernel.scenario.intervention import Intervention, Twin
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.validation import legal, legal_together

LIVE_UNTIL: Final = 40
"""the last tick of a live run whose link names none"""


class Scenario(NamedTuple):
    """Everything that influences a run. `parse` creates it, `add` and `remove` change it.

    A `live` run ignores goals and is not judged at `until`, so it is a prefix of every longer one.
    """

    protocol: Protocol
    seed: int
    network: Network
    until: int
    do: tuple[Intervention, ...]
    live: bool = False

    @property
    def slug(self) -> str:
        """The protocol's name in links."""
        return self.protocol.slug()

    @property
    def values(self) -> dict[str, Any]:
        """The parameters and their values, in the order of their declaration."""
        return {p.name: getattr(self.protocol, p.name) for p in self.protocol.parameters}

    @property
    def given_states(self) -> dict[str, str]:
        """The parameters that give a state, each with the parameter that follows from it.

        That name is empty where no number of nodes follows.
        """
        texts = given_states(self.protocol.parameters, self.values)
        return {one.name: text.nodes for one, text in texts}

    @property
    def round_ticks(self) -> int:
        """The length of a round, in a protocol with rounds."""
        return self.network.hi * self.protocol.round_delays

    @property
    def query(self) -> str:
        """The canonical query: the seed and every parameter that is not `added`, all else where it
        differs from the default. A number of nodes that follows from a given state is left out.
        """
        values = self.values
        derived = [text.nodes for _, text in state_texts(self.protocol.parameters, values)]
        named = (p for p in self.protocol.parameters if not p.added or values[p.name] != p.default)
        pairs = [(p.name, p.print(values[p.name])) for p in named if p.name not in derived]
        pairs.append(("seed", str(self.seed)))
        usual, net = type(self.protocol).network, self.network
        if (net.lo, net.hi) != (usual.lo, usual.hi):
            pairs.append(("net", str(net.lo) if net.lo == net.hi else f"{net.lo}-{net.hi}"))
        if net.loss != usual.loss:
            pairs.append(("loss", net.loss))
        if net.fifo != usual.fifo:
            pairs.append(("fifo", str(int(net.fifo))))
        if self.live:
            pairs.append(("live", "1"))
        if self.live or self.until != self.protocol.horizon:
            pairs.append(("until", str(self.until)))
        return "&do=".join(["&".join(map("=".join, pairs)), *map(str, self.do)])

    @property
    def text(self) -> str:
        """`slug/?query`: the scenario itself, as links, the command line and tests write it."""
        return f"{self.slug}/?{self.query}"

    def __str__(self) -> str:
        return self.text

    def __eq__(self, other: object) -> bool:
        return (
            isinstance(other, Scenario)
            and len(self.do) == len(other.do)  # saves writing the texts
            and self.text == other.text
            and type(self.protocol) is type(other.protocol)  # an edited protocol keeps its slug
        )

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return hash(self.text)

    def mended(self) -> Scenario:
        """The same scenario with the mutation turned off."""
        sound = {**self.values, MUTATION: NONE} if self.protocol.mutations else self.values
        return self._replace(protocol=type(self.protocol)(**sound))

    def as_live(self) -> Scenario:
        """The beginning of the live run; unchanged if the protocol has a parameter `live`."""
        return self if "live" in self.values else self._replace(live=True, until=LIVE_UNTIL)

    def with_ending(self) -> Scenario:
        """For searches and measurements: the run that ends at its goal and is judged at its end."""
        if not self.live:
            return self
        last = max((getattr(one, "at", 0) for one in self.do), default=0)
        horizon = self.protocol.horizon
        until = max(horizon, last + horizon // 2, self.until if self.do else 0)
        return self._replace(live=False, until=min(until, ticks_max))

    def extended(self, until: int) -> Scenario:
        """The live run up to this tick; unchanged if it is that long already. Raises Refused."""
        if not self.live:
            raise NotEnabled("Only a live run can be extended.", "Add live=1 to its link.")
        if until > ticks_max:
            raise LinkFull(f"A run cannot go on until tick {until}.", f"At most {ticks_max}.")
        return self._replace(until=max(self.until, until))

    def add(self, intervention: str) -> Scenario:
        """The scenario with one more intervention; unchanged if it has it already."""
        return self._with([*self.do, legal(self.protocol, parse_intervention(intervention))])

    def remove(self, intervention: str) -> Scenario:
        """The scenario without it; unchanged if it does not have it."""
        found = legal(self.protocol, parse_intervention(intervention))
        return self._with([one for one in self.do if str(one) != str(found)])

    def doing(self, wanted: Iterable[Intervention]) -> Scenario:
        """The same protocol, network and seed with these interventions instead."""
        return self._with([legal(self.protocol, one) for one in wanted])

    def _with(self, wanted: list[Intervention]) -> Scenario:
        changed = self._replace(do=legal_together(wanted))
        longest = changed.extended(ticks_max) if self.live else changed
        if len(longest.text) > text_max_chars:
            raise LinkFull("The scenario's text is too long.", f"At most {text_max_chars}.")
        return changed


def lifelines(scenario: Scenario) -> dict[str, Place]:
    """The nodes in order. A node that becomes a twin is followed by its second copy."""
    twins = {one.node for one in scenario.do if isinstance(one, Twin)}
    return with_second_copies(scenario.protocol.places, twins)
