"""Which configurations violate one of the wanted properties."""

from __future__ import annotations

from typing import Final

from protocols.kernel.authoring.property import Nature, Property
from protocols.kernel.scenario.intervention import Deliver, Fire
from protocols.kernel.scenario.scenario import Scenario
from protocols.search.counterexample.allowed_faults import is_allowed
from protocols.search.counterexample.counterexample import (
    Found,
    property_numbers,
    replayed,
    shortened,
)
from protocols.search.counterexample.shrink import Shorten, shrink_found, with_interventions
from protocols.search.counterexample.twins import Bounds
from protocols.search.exhaustive.configuration import Configuration, Path
from protocols.search.exhaustive.liveness import LivenessCheck
from protocols.search.exhaustive.state_space import StateSpace, Visible
from protocols.search.exhaustive.to_scenario import to_interventions

UNTIMED: Final = "a run that time does not allow"
UNREPEATABLE: Final = "a violation that does not occur again from fresh state"


class Goal:
    """The properties that the search tries to violate.

    Safety is violated in a configuration, liveness where nothing more can happen and it is not
    reached. Some protocols always go on, such as those with heartbeats: there liveness is checked
    after each fault, by asking whether it is still reached without further faults. A witness that
    is asked for by name counts as a goal, too.
    """

    def __init__(
        self,
        scenario: Scenario,
        faults: Bounds,
        space: StateSpace,
        names: tuple[str, ...] | None,
        shorten: Shorten = shrink_found,
    ) -> None:
        """`names` of the wanted properties, by default all. Raises Malformed for unknown names."""
        self.scenario = scenario
        self.faults = faults
        self.space = space
        self.shorten = shorten
        declared = scenario.protocol.properties
        wanted = property_numbers(scenario, names)
        self.always = [i for i in wanted if declared[i].nature is not Nature.LIVENESS]
        self.finally_ = [i for i in wanted if declared[i].nature is Nature.LIVENESS]
        self.due = scenario.protocol.due_within()
        self.liveness = [] if self.due is None else [LivenessCheck(space, i) for i in self.finally_]
        self._known: dict[Visible, Property | None] = {}

    def broken(self, one: Configuration) -> Property | None:
        """The property that this configuration violates, if any."""
        visible = self.space.visible(one)
        if visible not in self._known:
            self._known[visible] = self._judged(one)
        return self._known[visible]

    def _judged(self, one: Configuration) -> Property | None:
        verdicts = self.space.verdicts(one)
        number = next((i for i in self.always if verdicts[i] is not None), None)
        if number is None and self.finally_ and self.space.over(one):
            number = next((i for i in self.finally_ if verdicts[i] is not None), None)
        return None if number is None else self.scenario.protocol.properties[number]

    def unreachable_liveness(self, one: Configuration) -> Property | None:
        """The liveness property that is never reached from here without further faults, if any."""
        number = next((check.number for check in self.liveness if check.fails(one)), None)
        return None if number is None else self.scenario.protocol.properties[number]

    def found(self, broken: Property, one: Configuration, path: Path) -> Found | str:
        """The violation at the end of this path, as a scenario with only what it needs.

        If no simulation with the allowed faults shows it, the reason: UNTIMED or UNREPEATABLE.
        """
        scenario = with_interventions(self.scenario, to_interventions(self.space, path))
        if self.due is not None:  # the simulation must wait as long to say that it never comes
            last = max((getattr(one, "at", 0) for one in scenario.do), default=0)
            scenario = scenario._replace(until=max(scenario.until, last + self.due))
        short = self._within_faults(scenario, broken.name)
        if short is None:
            return UNTIMED
        if (found := replayed(short, broken.name)) is None:
            return UNREPEATABLE
        steps = sum(move.kind != "start" for move in path)
        return found._replace(faults=self.space.faults(one), steps=steps)

    def _within_faults(self, scenario: Scenario, name: str) -> Scenario | None:
        """The shrunk run, if it has only allowed faults.

        A path fixes the tick of every delivery and timer. Shrinking may keep such a change and drop
        the allowed fault instead, so the run is also tried with the ticks that come by themselves.
        """
        for natural in ((), (Deliver, Fire), (Deliver,), (Fire,)):
            kept = tuple(one for one in scenario.do if not isinstance(one, natural))
            short = shortened(scenario._replace(do=kept), name, self.scenario.seed, self.shorten)
            if short and is_allowed(short, name, self.scenario, self.faults):
                return short
        return None
