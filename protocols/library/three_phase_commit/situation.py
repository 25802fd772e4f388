"""Three-phase commit: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from itertools import permutations
from typing import TYPE_CHECKING

from protocols.kernel import (
    Message,
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    situation,
    try_this,
)

from .._shared.commit.atomic_commitment import ABORTED, COMMITTED, COORDINATOR, PREPARED, WORKING
from .._shared.commit.false_votes import needless_abort
from .._shared.texts.shortened_lists import named_or_counted, nodes_with_verb
from .rules import Abort, Coordinator, DoCommit, Inquiry, Leader, Participant
from .states import LOST, PRE

if TYPE_CHECKING:
    from . import ThreePhaseCommit

KEEP_ASKING = WayOut("Let nodes keep asking", parameters="keep_asking=1")


@situation
def how_things_stand(protocol: ThreePhaseCommit, view: NetworkView) -> str | Problem:
    if "agreement" in view.broken and not any(map(protocol.mutated, protocol.mutations)):
        design = "A silent node counts as crashed."
        differ = _disagreement(view) or protocol.agreement.judge(protocol, view)
        return Problem("Broken", as_far_as_fits(differ, design) if differ else "")
    undecided = [one for one in view.up(Leader) if not one.decided]
    if not undecided:
        return needless_abort(view) or as_far_as_fits(protocol.result_of(view), _why_aborted(view))
    running = [one for one in undecided if one.id not in view.paused]
    if not running:
        said = f"{_article(undecided)}{named_or_counted(undecided)} cannot decide."
        decided = [one for one in view.up(Leader) if one.decided]
        others = f"{_article(decided)}{nodes_with_verb(decided)} decided. " if decided else ""
        return Problem("Waiting", others + said, kind=tuple(one.id for one in undecided))
    if any(one.state != LOST for one in running):
        return needless_abort(view) or _progress(view, running)
    restarted = _article(running) + nodes_with_verb(running)
    if any(_will_learn(protocol, view, one) for one in running):
        return f"{restarted} restarted and must ask the other nodes for the outcome."
    return _blocking(protocol, view, f"{restarted} restarted and cannot learn the outcome")


def _disagreement(view: NetworkView) -> str:
    """Of two nodes in the same transaction. The property's sentence leaves no room for a remark."""
    for one, other in permutations(view.each(Leader), 2):
        if one.instance == other.instance and COMMITTED in one.log and ABORTED in other.log:
            committed = f"{_article([one])}{one.title} committed transaction {one.instance}"
            return f"{committed}, but {_article([other], 'the ')}{other.title} aborted it."
    return ""


def _article(nodes: list[Leader], article: str = "The ") -> str:
    """What stands before a list of these nodes."""
    return article if nodes[0].id == COORDINATOR else ""


def _progress(view: NetworkView, undecided: list[Leader]) -> str:
    """While a node has a timeout that will lead to a decision."""
    coordinator = view.get(COORDINATOR, Coordinator)
    transaction = f"transaction {coordinator.instance}"
    leading = (one for one in undecided if isinstance(one, Participant) and one.awaited)
    if leader := next(leading, None):
        does = "sends PreCommit before it commits" if leader.followers else "collects the states"
        return f"{leader.title} has taken over as the new coordinator and {does}."
    if coordinator in undecided and coordinator.state == WORKING:
        return f"The Coordinator collects the votes for {transaction}."
    if coordinator in undecided and coordinator.state == PRE:
        return f"The Coordinator has a yes from every site for {transaction}, and waits for Acks."
    told = [one for one in undecided if _is_being_told(view, one)]
    if told and coordinator.decided and told[0].instance == coordinator.instance:
        who = nodes_with_verb(told, "waits", "wait")
        return f"The Coordinator has {coordinator.state} {transaction}. {who} for the outcome."
    if told:
        names = _article(told, "the ") + named_or_counted(told)
        return _why_aborted(view) or f"The outcome is on its way to {names}."
    if COORDINATOR in view.down:
        return (
            "The Coordinator is down, but the sites are not blocked: they decide after a timeout."
        )
    waiting = [one for one in undecided if one.state != LOST]
    return (
        f"{_article(waiting)}{nodes_with_verb(waiting)} not received the outcome and will time out."
    )


def _why_aborted(view: NetworkView) -> str:
    """While the Coordinator is down, if a site has found all sites in doubt; otherwise empty."""
    if COORDINATOR not in view.down:
        return ""
    latest = view.get(COORDINATOR, Coordinator).instance
    for one in view.up(Participant):
        in_doubt = {other: PREPARED for other in one.others if other != COORDINATOR}
        has_asked = bool(one.heard) and one.heard == in_doubt and one.instance == latest
        if has_asked and one.log == [PREPARED, ABORTED]:
            return f"No site had received PreCommit, so {one.title} aborted."
    return ""


def _is_being_told(view: NetworkView, node: Leader) -> bool:
    outcomes = (
        one for one in view.in_flight(Message) if isinstance(one.message, (DoCommit, Abort))
    )
    senders = (one.sender for one in outcomes if one.receiver == node.id)
    return any(one in view.down | view.paused or view.reaches(one, node) for one in senders)


def _will_learn(protocol: ThreePhaseCommit, view: NetworkView, node: Leader) -> bool:
    """Whether a restarted node gets the outcome although no other node is about to decide."""
    if _is_being_told(view, node):
        return True
    questions = view.in_flight(Inquiry)
    asked = {one.receiver for one in questions if one.sender == node.id}
    for other in view.up(Leader):
        asks = other.id in asked or protocol.keep_asking
        if (
            asks
            and view.connected(other, node)
            and (other.decided or other.instance != node.instance)
        ):
            return True
    askers = {*node.asked, *(one.sender for one in questions if one.receiver == node.id)}
    return protocol.keep_asking and all(
        one in askers or (view.reaches(one, node) and not view.get(one, Leader).decided)
        for one in node.others
    )


def _blocking(protocol: ThreePhaseCommit, view: NetworkView, what: str) -> Problem:
    way_out = view.repair(view.nodes, heal=True)
    if protocol.keep_asking or (view.paused and not way_out):
        return Problem("Waiting", f"{what}.", way_out, what)
    if way_out is None:
        said = f"{what}: a restarted node asks only once."
        return Problem("Waiting", said, KEEP_ASKING, said)
    label = "Repair and keep asking"
    return Problem("Waiting", f"{what}.", WayOut(label, way_out.do, KEEP_ASKING.parameters), what)


@try_this(
    "The Coordinator crashes before PreCommit",
    "situation=plain", "situation~are not blocked", "situation~No site had received",
    "p1.state=aborted",
    saved="The Coordinator crashed. Site 1 took over, found no PreCommit and aborted, so no site "
    "stayed blocked.",
)  # fmt: skip
def crashes_before_precommit(protocol: ThreePhaseCommit, view: NetworkView) -> list[str]:
    """All sites have voted yes, so two-phase commit would block."""
    return ["crash:c@2"]


@try_this(
    "The Coordinator crashes after 1 PreCommit",
    "situation=plain", "situation~Site 1 has taken over",
    "situation~commit. The Coordinator is down",
    saved="The Coordinator crashed. Site 1 had PreCommit, took over and sent PreCommit to the "
    "other sites, so all sites committed.",
)  # fmt: skip
def crashes_after_precommit(protocol: ThreePhaseCommit, view: NetworkView) -> list[str]:
    return ["crash:c@c~p1.PreCommit"]


@try_this(
    "A partition isolates Site 1",
    "situation=Broken", "agreement=violated", "c.state=committed", "p1.state=aborted",
)  # fmt: skip
def isolates_a_site(protocol: ThreePhaseCommit, view: NetworkView) -> list[str]:
    """The votes have arrived, and PreCommit is on its way."""
    return [f"cut:p1/{','.join(view.nodes['p1'].others)}@3"]
