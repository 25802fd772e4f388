"""What the protocols of the Byzantine generals share: the generals, and what they must achieve.

Interactive consistency and its conditions IC1 and IC2 are those of Lamport, Shostak and Pease 1982.
"""

from __future__ import annotations

from typing import Any, Final

from protocols.kernel import (
    Node,
    Protocol,
    Seat,
    Status,
    View,
    Violation,
    liveness,
    safety,
)

from ..texts.shortened_lists import all_or_named, nodes_with_verb

ATTACK: Final = "attack"
RETREAT: Final = "retreat"
COMMANDER: Final = "0"  # the commander's node id; the lieutenants are "1", "2", …
DECISION: Final = "Decision"  # the key of the row or column with the decisions in a view


class GeneralsProtocol(Protocol):
    """One commander, who gives an order, and n - 1 lieutenants; the roles are in this order."""

    n: int
    order: str

    def seats(self) -> list[Seat]:
        """General 0 is the commander; all others are lieutenants."""
        commander, lieutenant = self.roles
        lieutenants = (Seat(str(i), lieutenant, f"Lieutenant {i}") for i in range(1, self.n))
        return [Seat(COMMANDER, commander, "Commander", {"order": self.order}), *lieutenants]

    def result_of(self, view: View) -> str:
        """What the loyal lieutenants do; they agree, because IC1 is not violated."""
        lieutenants = _decided_lieutenants(view)
        if not lieutenants:
            crashed = view.faulty - view.traitors - {COMMANDER}
            return f"No loyal lieutenant{' that never crashed' if crashed else ''} has decided."
        order = lieutenants[0].decision
        if not view.faulty:
            return f"All {self.n} generals {order}."
        obeyed = "" if COMMANDER in view.faulty else ", as the commander has ordered"
        return f"{all_or_named(lieutenants, self.n - 1, 'lieutenant', f'{order}s', order)}{obeyed}."


def status_of(decision: str | None, until_then: str) -> Status:
    """“attacks” or “retreats” once a general has decided."""
    return Status(f"{decision}s", colour=decision, filled=True) if decision else Status(until_then)


def _loyal(view: View) -> list[Any]:
    """The loyal generals; each has a `decision`, which is None at first."""
    return view.correct(Node)


def _decided_lieutenants(view: View) -> list[Any]:
    return [one for one in _loyal(view) if one.id != COMMANDER and one.decision]


def _decision_cells(one: Any) -> dict[tuple[str, str], str]:
    """Without words: the cell shows the decision, and a name would stand at other lifelines."""
    return dict.fromkeys([(DECISION, one.id), (one.id, DECISION)], "")


def _has_decision(_: object, view: View) -> bool:
    return bool(_decided_lieutenants(view))


def _has_decision_under_loyal_commander(_: object, view: View) -> bool:
    return COMMANDER not in view.faulty and bool(_decided_lieutenants(view))


def _has_loyal_general(_: object, view: View) -> bool:
    return bool(_loyal(view))


@safety("All loyal lieutenants obey the same order", title="Agreement (IC1)", premise=_has_decision)
def ic1(_: Any, view: View) -> str | None:
    """Condition 1 of interactive consistency."""
    decided = _decided_lieutenants(view)
    odd = next((one for one in decided if one.decision != decided[0].decision), None)
    if odd is None:
        return None
    one, two = (
        nodes_with_verb([x for x in decided if x.decision == order], f"{order}s", order)
        for order in (decided[0].decision, odd.decision)
    )
    cells = _decision_cells(decided[0]) | _decision_cells(odd)
    return Violation(f"{one}, but {two}.", decided[0].id, odd.id, cells=cells)


@safety(
    "If the commander is loyal, every loyal lieutenant obeys the commander's order",
    title="Validity (IC2)",
    premise=_has_decision_under_loyal_commander,
)
def ic2(protocol: GeneralsProtocol, view: View) -> str | None:
    """Condition 2 of interactive consistency."""
    if COMMANDER in view.faulty:
        return None
    odd = [one for one in _decided_lieutenants(view) if one.decision != protocol.order]
    if not odd:
        return None
    disobey = f"{nodes_with_verb(odd, 'decides', 'decide')} to {odd[0].decision}"
    cells: dict[tuple[str, str], str] = {}
    for one in odd:
        cells |= {(COMMANDER, one.id): "", **_decision_cells(one)}
    said = f"The loyal commander orders {protocol.order}, but {disobey}."
    return Violation(said, COMMANDER, *(one.id for one in odd), cells=cells)


@liveness("Every loyal general makes a decision", title="Termination", premise=_has_loyal_general)
def decided(_: Any, view: View) -> str | None:
    """Reached at the end of round m + 1."""
    decisions = [one.decision for one in _loyal(view)]
    waiting, all_loyal = decisions.count(None), len(decisions)
    return f"{waiting} of {all_loyal} loyal generals have not decided yet." if waiting else None
