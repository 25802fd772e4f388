"""Matches a finding with the stalls in tests/protocol_facts/, and has the conditions they share.

Nothing here excuses a violation of safety within the tolerated faults.
"""

from protocols import Fault
from tests.support.campaigns.buttons import view_of
from tests.support.campaigns.checks import Finding, is_tolerated
from tests.support.library.reading import state
from tests.support.protocol_facts import facts_of


def loss_without(parameter):
    """The parameter is off, and a message or a node's memory was lost."""

    def applies(run):
        world = run.world
        is_lost = world.dropped or world.crashed or world.traitors
        return is_lost and not run.scenario.values[parameter]

    return applies


def was_asked(run, *names):
    return any(e.kind == "request-made" and dict(e.more)["request"] in names for e in run.events)


def has_no_copy_in_memory(run):
    servers = (one for one in run.report()["nodes"].values() if one["role"] == "Server")
    states = (one["state"] for one in servers if one["up"])
    return all(one.get("chain") == [] or one.get("duty") == "empty" for one in states)


def much_later(run):
    return run.branch(run.scenario.extended(run.scenario.until + 4000))[0].finish()


def has_ended_or_is_blocked(run):
    return state(run, "server")["result"] or state(run, "server")["problem"]


def _lacks_essential_node_for_ever(run):
    budget = run.scenario.protocol.budget()
    may_restart = Fault.RECOVER in budget.free | budget.counting
    return not may_restart and not budget.essential.isdisjoint(run.world.down)


def quorum_runs(role):
    """The condition for progress with fixed members: the budget counts only those that are down."""

    def holds(view, down):
        members = list(view.each(role))
        return sum(one.id in down for one in members) <= members[0].protocol.budget().nodes

    return holds


def _lacks_condition_for_progress(run, condition):
    down = set(run.world.down)
    return down and condition and not condition(view_of(run._simulation.live), down)


def reason_for(finding: Finding) -> str | None:
    """Why the finding is true of the algorithm; None if nothing explains it."""
    run, facts = finding.run, facts_of(finding.run.scenario.slug)
    known = (*facts.unsafe_after_rolling_restarts, *facts.stalls)
    if finding.kind in ("safety", "invariant", "step"):
        known = () if is_tolerated(run) else facts.unsafe_after_rolling_restarts
    elif finding.name == "stopped":
        return None
    elif _lacks_essential_node_for_ever(run):
        return "A node that must never fail is down, and no restart is tolerated."
    elif _lacks_condition_for_progress(run, facts.progress_condition):
        return "Too few nodes run for the protocol's own condition for progress."
    for names, reason, applies in known:
        is_named = not names or finding.name in names
        if is_named and applies(run):
            return reason
    return None
