"""Two-phase commit: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import NetworkView, Problem, WayOut, as_far_as_fits, situation, try_this

from .._shared.commit.atomic_commitment import ABORTED, COORDINATOR, NO, PREPARED, VERB
from .._shared.commit.false_votes import false_no_voters, needless_abort
from .._shared.texts.shortened_lists import (
    all_or_named,
    listed_or_counted,
    named_or_counted,
    nodes_with_verb,
)
from .rules import UNLIMITED, Coordinator, Decision, DecisionReq, Participant

if TYPE_CHECKING:
    from . import TwoPhaseCommit

KEEP_ASKING = WayOut("Let sites keep asking", parameters=f"tries={UNLIMITED}")


@situation
def how_things_stand(protocol: TwoPhaseCommit, view: NetworkView) -> str | Problem:
    coordinator = view.get(COORDINATOR, Coordinator)
    in_doubt = [one for one in view.up(Participant) if one.state == PREPARED]
    if blocked := _blocked(protocol, view, in_doubt):
        return _blocking(protocol, view, blocked)
    if aborted := needless_abort(view):
        return aborted
    transaction = f"transaction {coordinator.instance}"
    if COORDINATOR in view.paused and not coordinator.decided:
        return Problem("Waiting", f"The Coordinator cannot decide {transaction}.", kind="undecided")
    if COORDINATOR not in view.down and not coordinator.decided:
        return f"The Coordinator collects the votes for {transaction}."
    if not in_doubt:
        return as_far_as_fits(protocol.result_of(view), _why_aborted(view))
    never_asks = protocol.mutated("doubt-aborts")
    if COORDINATOR in view.down:
        if never_asks:
            return "The Coordinator is down. With the bug, a site in doubt aborts at its timeout."
        return "The Coordinator is down, but the sites in doubt can ask the other sites."
    if missed := [one for one in in_doubt if not _will_be_told(view, one)]:
        who = _sites(protocol, missed, "has", "have")
        must_ask = "" if never_asks else " and must ask for it"
        return f"{who} missed the decision{_earlier(view, missed)}{must_ask}."
    if any(one.instance < coordinator.instance for one in in_doubt):
        return f"The decision{_earlier(view, in_doubt)} is on its way."
    verb = VERB[coordinator.state]
    waiting = _sites(protocol, in_doubt, "waits", "wait")
    return f"The Coordinator has decided to {verb} {transaction}. {waiting} for the decision."


def _why_aborted(view: NetworkView) -> str:
    """Empty if the Coordinator may have forgotten the votes in a crash."""
    coordinator, sites = view.get(COORDINATOR, Coordinator), list(view.each(Participant))
    for one in sites:
        if coordinator.votes.get(one.id) == NO:
            if one.id in false_no_voters(view):
                return f"{one.title} has sent a no instead of its yes."
            doubt = f" while in doubt about transaction {one.instance}"
            return f"{one.title} voted no{doubt if one.instance < coordinator.instance else ''}."
    if view.down or _earlier(view, sites):  # the result names these sites
        return ""
    silent = [one for one in sites if one.id not in coordinator.votes]
    if coordinator.state == ABORTED and coordinator.votes and silent:
        return f"No vote from {named_or_counted(silent)} arrived in time."
    return ""


def _earlier(view: NetworkView, sites: list[Participant]) -> str:
    """“ of transaction 2”, unless all these sites are in the latest one."""
    numbers = sorted({one.instance for one in sites})
    if numbers == [view.get(COORDINATOR, Coordinator).instance]:
        return ""
    return f" of {listed_or_counted([*map(str, numbers)], 'transaction')}"


def _blocked(
    protocol: TwoPhaseCommit, view: NetworkView, in_doubt: list[Participant]
) -> list[Participant]:
    """The sites in doubt that will not learn the decision unless the user repairs something."""
    blocked = [one for one in in_doubt if not _will_be_told(view, one)]
    while learning := [one for one in blocked if _finds_out(protocol, view, one, blocked)]:
        blocked = [one for one in blocked if one not in learning]
    return blocked


def _will_be_told(view: NetworkView, site: Participant) -> bool:
    """Whether the decision is on its way to the site, or the Coordinator has yet to send it."""
    coordinator = view.get(COORDINATOR, Coordinator)
    will_send = coordinator.instance == site.instance and bool(view.timers(coordinator))
    senders = [
        sender
        for sender, receiver, decision, _ in view.in_flight(Decision)
        if (receiver, decision.instance) == (site.id, site.instance)
    ]
    away = view.down | view.paused
    return site.id not in view.paused and (
        (will_send and view.reaches(coordinator, site))
        or any(one in away or view.reaches(one, site) for one in senders)
    )


def _finds_out(
    protocol: TwoPhaseCommit, view: NetworkView, site: Participant, blocked: list[Participant]
) -> bool:
    """Whether the site still asks, and can reach a node that is not blocked as well."""
    will_time_out = "decision" in view.timers(site)
    if will_time_out and protocol.mutated("doubt-aborts"):
        return True
    asked = {one.receiver for one in view.in_flight(DecisionReq) if one.sender == site.id}
    unsure = {one.id for one in blocked if one.instance == site.instance}
    return any(
        one not in unsure and view.connected(one, site)
        for one in site.others
        if one in asked or will_time_out
    )


def _blocking(protocol: TwoPhaseCommit, view: NetworkView, blocked: list[Participant]) -> Problem:
    voted = f"{_sites(protocol, blocked, 'voted', 'voted')} yes and cannot learn the decision"
    voted += _earlier(view, blocked)
    # If all live sites are blocked, the crash of a further site leaves the problem the same.
    is_general = blocked == view.up(Participant) and (blocked[1:] or COORDINATOR in view.down)
    kind = "all sites" if is_general else " ".join(one.id for one in blocked)
    found = (view.blocked(voted, one, [COORDINATOR], kind=kind) for one in blocked)
    problems = list(filter(None, found))
    if not problems:
        stopped = f"{_sites(protocol, blocked, 'has', 'have')} voted yes and stopped asking"
        return Problem("Waiting", f"{stopped} for the decision.", KEEP_ASKING, f"stopped: {kind}")
    problem = max(problems, key=lambda one: len(one.way_out.do) if one.way_out else 0)
    repeats_decision = COORDINATOR in view.down and not protocol.presume
    if problem.way_out and protocol.tries != UNLIMITED and not repeats_decision:
        label = "Repair and keep asking"
        return problem._replace(way_out=WayOut(label, problem.way_out.do, KEEP_ASKING.parameters))
    return problem


def _sites(protocol: TwoPhaseCommit, sites: list[Participant], singular: str, plural: str) -> str:
    if protocol.n == 1:
        return nodes_with_verb(sites, singular, plural)
    return all_or_named(sites, protocol.n, "site", singular, plural)


@try_this("The Coordinator crashes and tells no site", "situation=Waiting", "c.log~committed")
def tells_no_site(protocol: TwoPhaseCommit, view: NetworkView) -> list[str] | str:
    """In the tick between logging the decision and sending it."""
    return "Turn off “Logging takes no time” first." if protocol.instant else ["crash:c@3"]


@try_this(
    "The Coordinator crashes after telling Site 1",
    "situation=plain", "situation~can ask the other sites", "situation~nodes have committed",
    saved="The Coordinator crashed after telling Site 1. The other sites asked Site 1 for the "
    "decision and committed too.",
)  # fmt: skip
def tells_one_site(protocol: TwoPhaseCommit, view: NetworkView) -> list[str] | str:
    return ["crash:c@c~p1.Decision"] if protocol.n > 1 else "Needs 2 participants or more."


@try_this(
    "The vote of Site 3 is lost",
    "situation=plain", "situation~nodes abort", "c.state=aborted", "p3.state=aborted",
    saved="The vote was dropped. Without a yes from every site, the Coordinator aborted, so all "
    "sites agree.",
)  # fmt: skip
def vote_is_lost(protocol: TwoPhaseCommit, view: NetworkView) -> list[str] | str:
    return ["drop:p3~c.Vote"] if "p3" in view.nodes else "Needs 3 participants or more."
