"""The situation and the decisions of the Byzantine generals, with oral or with signed messages."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from protocols.kernel import FINAL, Cell, Message, NetworkView, Node, Problem, Step, WayOut
from protocols.services import generals
from protocols.services.generals import COMMANDER, GeneralsProtocol
from protocols.services.shortened_lists import named_or_counted

_ORDINALS: Final = {2: "second", 3: "third", 4: "fourth", 5: "fifth"}


def situation_of_generals(
    protocol: GeneralsProtocol,
    view: NetworkView,
    *,
    is_relaying: bool,
    generals_for: Callable[[int], int | None],
) -> str | Problem:
    """`generals_for(k)`: how many generals tolerate k faulty ones in k rounds of relaying.

    It returns None if the parameters do not go that far.
    """
    if view.broken:
        return _broken(protocol, view, generals_for)
    loyal = view.correct(Node)
    if not (loyal and all(one.decision for one in loyal)) and not view.idle:
        if is_relaying:
            return "The lieutenants relay what they have heard."
        return "The lieutenants wait for the commander's order."
    result = protocol.result_of(view)
    if COMMANDER in view.traitors and len(view.faulty) <= protocol.budget().nodes:
        others = [one for one in view.each(Node) if one.id in view.traitors - {COMMANDER}]
        are = f"and {named_or_counted(others)} are traitors" if others else "is a traitor"
        return f"{result.removesuffix('.')}, although the commander {are}."
    return result


def decision_mark(step: Step) -> Cell | None:
    """For `@step_label`: the moment at which a general decides."""
    decision = step.after.decision
    if decision == step.before.decision:
        return None
    return Cell(decision, decision, FINAL, f"decides to {decision}")


def _broken(
    protocol: GeneralsProtocol, view: NetworkView, generals_for: Callable[[int], int | None]
) -> Problem:
    violation = generals.ic1.judge(protocol, view) or generals.ic2.judge(protocol, view)
    faulty, tolerated = len(view.faulty), protocol.budget().nodes
    if not violation:
        return Problem("Broken")
    if any(view.faulty.isdisjoint((one.sender, one.receiver)) for one in view.lost(Message)):
        return Problem("Broken", f"{violation} A message between loyal generals was lost.")
    if faulty <= tolerated:
        return Problem("Broken")
    are = "general is" if faulty == 1 else "generals are"
    sentence = f"{violation} {faulty} {are} faulty; the algorithm tolerates {tolerated}."
    needed = None if view.partitioned else generals_for(faulty)
    return Problem("Broken", sentence, _enough(protocol, needed, faulty) if needed else None)


def _enough(protocol: GeneralsProtocol, needed: int, relays: int) -> WayOut | None:
    """The parameters that tolerate as many faulty generals as there are rounds of relaying."""
    rounds = relays + 1  # as the diagram counts them, with that of the commander's order
    added = rounds - protocol.rounds()
    if needed > protocol.n:
        label = f"Use {needed} generals" + (f" and {rounds} rounds" if added else "")
        return WayOut(label, parameters=f"n={needed}&m={relays}")
    label = f"Add a {_ORDINALS[rounds]} round" if added == 1 else f"Use {rounds} rounds"
    return WayOut(label, parameters=f"m={relays}") if added else None
