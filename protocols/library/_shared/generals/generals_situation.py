"""The situation and the decisions of the Byzantine generals, with oral or with signed messages."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from protocols.kernel import (
    FINAL,
    Cell,
    Message,
    NetworkView,
    Node,
    Problem,
    Step,
    WayOut,
    as_far_as_fits,
)

from ..texts.shortened_lists import named_or_counted, nodes_with_verb
from . import generals
from .generals import COMMANDER, GeneralsProtocol

_ORDINALS: Final = {2: "second", 3: "third", 4: "fourth", 5: "fifth"}


def situation_of_generals(
    protocol: GeneralsProtocol,
    view: NetworkView,
    *,
    is_relaying: bool,
    generals_for: Callable[[int], int | None],
    lacks_order: Callable[[Any], bool] | None = None,
) -> str | Problem:
    """`generals_for(k)`: how many generals tolerate k faulty ones in k rounds of relaying.

    It returns None if the parameters do not go that far. `lacks_order(lieutenant)` may tell sooner
    than `waits_for` whether he waits for the commander; it is asked of each after each step.
    """
    if view.broken:
        decided: list[Any] = [one for one in view.correct(Node) if one.decision]
        kind = tuple(one.id for one in decided if one.decision != protocol.order)
        problem = _broken(protocol, view, generals_for)
        return problem._replace(sentence=_violation(protocol, view), kind=kind)
    loyal = view.correct(Node)
    if not (loyal and all(one.decision for one in loyal)) and not view.idle:
        return _undecided(view, lacks_order or _waits_for_commander, is_relaying=is_relaying)
    if said := _violation(protocol, view):  # properties are checked only at the end of the tick
        return said
    result = _decisions(view) or protocol.result_of(view)
    honest: list[Any] = view.honest(Node)
    do_all_agree = len({one.decision for one in honest if one.decision}) <= 1
    if COMMANDER in view.traitors and do_all_agree and len(view.faulty) <= protocol.budget().nodes:
        others = [one for one in view.each(Node) if one.id in view.traitors - {COMMANDER}]
        are = f"and {named_or_counted(others)} are traitors" if others else "is a traitor"
        return f"{result.removesuffix('.')}, although the commander {are}."
    crashed: list[Any] = [one for one in view.honest(Node) if one.id in view.faulty - {COMMANDER}]
    if forgetful := [one for one in crashed if not one.decision]:
        return as_far_as_fits(result, _exempt(forgetful))
    return result


def decision_mark(step: Step) -> Cell | None:
    """For `@step_label`: the moment at which a general decides."""
    decision = step.after.decision
    if decision == step.before.decision:
        return None
    return Cell(decision, decision, FINAL, f"decides to {decision}")


def _waits_for_commander(lieutenant: Node[Any]) -> bool:
    waits = lieutenant.waits_for()
    return waits is not None and COMMANDER in waits.of


def _undecided(view: NetworkView, lacks_order: Callable[[Any], bool], *, is_relaying: bool) -> str:
    running = [one for one in view.up(Node) if one.id != COMMANDER]
    waiting = [one for one in running if lacks_order(one)]
    if waiting:
        who = nodes_with_verb(waiting, "waits", "wait")
        return f"{'The lieutenants wait' if waiting == running else who} for the commander's order."
    if is_relaying:
        return "The lieutenants relay what they have heard."
    return "The lieutenants wait for the end of the round."


def _decisions(view: NetworkView) -> str:
    """Includes the lieutenants who have decided after a restart; empty if there is none."""
    lieutenants: list[Any] = [one for one in view.honest(Node) if one.id != COMMANDER]
    decided = [one for one in lieutenants if one.decision]
    if view.faulty.isdisjoint(one.id for one in decided):
        return ""
    said = (
        nodes_with_verb(some, f"{order}s", order)
        for order in (generals.ATTACK, generals.RETREAT)
        if (some := [one for one in decided if one.decision == order])
    )
    loyal = {one.decision for one in decided if one.id not in view.faulty}
    exempt = "A crashed general counts as faulty." * (loyal != {one.decision for one in decided})
    return as_far_as_fits(f"{', and '.join(said)}.", exempt)


def _violation(protocol: GeneralsProtocol, view: NetworkView) -> str:
    """Accounts for every lieutenant who is no traitor; empty if the violation is over."""
    lieutenants: list[Any] = [one for one in view.honest(Node) if one.id != COMMANDER]
    loyal = [one for one in lieutenants if one.id not in view.faulty and one.decision]
    sides = {one.decision: [x for x in loyal if x.decision == one.decision] for one in loyal}
    said = [nodes_with_verb(some, f"{order}s", order) for order, some in sides.items()]
    if len(said) == 1 and protocol.order not in sides and COMMANDER not in view.faulty:
        disobey = nodes_with_verb(loyal, "disobeys", "disobey")
        said = [f"{disobey} the loyal commander and {loyal[0].decision}{'s' * (len(loyal) == 1)}"]
    elif len(said) < 2:
        return ""
    crashed = [one for one in lieutenants if one.id in view.faulty]
    return as_far_as_fits(f"{', but '.join(said)}.", _exempt(crashed) if crashed else "")


def _exempt(crashed: list[Any]) -> str:
    return f"{nodes_with_verb(crashed, 'counts', 'count')} as faulty after a crash."


def _broken(
    protocol: GeneralsProtocol, view: NetworkView, generals_for: Callable[[int], int | None]
) -> Problem:
    faulty = len(view.faulty)
    lost = any(view.faulty.isdisjoint((one.sender, one.receiver)) for one in view.lost(Message))
    if lost or view.partitioned or faulty <= protocol.budget().nodes:
        return Problem("Broken")  # more generals or rounds would not help
    needed = generals_for(faulty)
    return Problem("Broken", way_out=_enough(protocol, needed, faulty) if needed else None)


def _enough(protocol: GeneralsProtocol, needed: int, relays: int) -> WayOut | None:
    """The parameters that tolerate as many faulty generals as there are rounds of relaying."""
    rounds = relays + 1  # as the diagram counts them, with that of the commander's order
    added = rounds - protocol.rounds()
    if needed > protocol.n:
        label = f"Use {needed} generals" + (f", {rounds} rounds" if added else "")
        return WayOut(label, parameters=f"n={needed}&m={relays}")
    label = f"Add a {_ORDINALS[rounds]} round" if added == 1 else f"Use {rounds} rounds"
    return WayOut(label, parameters=f"m={relays}") if added else None
