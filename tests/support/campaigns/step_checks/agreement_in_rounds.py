"""Ben-Or's phases, flooding consensus, and the oral and signed messages of the generals."""

from collections import Counter

from protocols.library._shared.generals.generals import ATTACK, COMMANDER, RETREAT
from protocols.library.ben_or import rules as ben_or
from protocols.library.ben_or.constants import LIES, UNSURE
from protocols.library.byzantine_generals import rules as oral
from protocols.library.flooding_consensus import rules as flooding
from protocols.library.flooding_consensus.constants import MINIMUM
from protocols.library.signed_generals import rules as signed
from tests.support.campaigns.step_checks.shared.memory import (
    says_once,
    survives_crashes,
    until_it_crashes,
)
from tests.support.campaigns.step_checks.shared.messages import messages_sent, sent_so_far
from tests.support.campaigns.step_checks.shared.quorums import quorum_of, too_few

# Ben-Or


def all_but_f(protocol):
    return protocol.n - protocol.f


def reports_to_propose(protocol):
    """More than n / 2, or more than (n + f) / 2 if nodes may lie."""
    return (protocol.n + protocol.f * (protocol.against == LIES)) // 2 + 1


def proposals_to_adopt(protocol):
    return protocol.f + 1 if protocol.against == LIES else 1


def proposals_to_decide(protocol):
    return reports_to_propose(protocol) if protocol.against == LIES else protocol.f + 1


def phase_of(vote):
    """A decision counts as its sender's votes in the next phase."""
    return vote.phase + isinstance(vote, ben_or.Decided)


def first_votes(step, kind, phase):
    """Maps each voter to its value. The node's own vote is among them."""
    votes = {}
    for sent in (*sent_so_far(step, kind), *step.received(kind), *step.received(ben_or.Decided)):
        if phase_of(sent.message) == phase:
            votes.setdefault(sent.sender, sent.message.value)
    return votes


def value_with(votes, needed):
    """The value that so many have voted for, or else UNSURE."""
    for value, count in Counter(votes.values()).items():
        if value != UNSURE and count >= needed:
            return value
    return UNSURE


def proposes_the_value_of_a_majority(step):
    """It waits for n - f reports of the phase, and is unsure if no value has a majority."""
    for proposal in messages_sent(step, ben_or.Proposal):
        protocol, reports = step.after.protocol, first_votes(step, ben_or.Report, proposal.phase)
        if proposal.value != value_with(reports, reports_to_propose(protocol)):
            return f"It sends {proposal} after the reports {reports}."
        if sentence := too_few(reports, all_but_f(protocol), f"sends {proposal}"):
            return sentence
    return None


def ends_a_phase_as_the_proposals_demand(step):
    """After n - f proposals, it decides or adopts a value if it can, or else tosses a coin."""
    for message in (*messages_sent(step, ben_or.Report), *messages_sent(step, ben_or.Decided)):
        protocol, phase = step.after.protocol, phase_of(message) - 1
        if phase == 0:
            continue
        proposals = first_votes(step, ben_or.Proposal, phase)
        decided = message.value if isinstance(message, ben_or.Decided) else UNSURE
        is_adopted = value_with(proposals, proposals_to_adopt(protocol)) in (message.value, UNSURE)
        if decided != value_with(proposals, proposals_to_decide(protocol)) or not is_adopted:
            return f"It sends {message} after the proposals {proposals}."
        if sentence := too_few(proposals, all_but_f(protocol), f"ends phase {phase}"):
            return sentence
    return None


def announces_its_decision(step):
    """The other nodes need it in place of its votes."""
    was, me = step.before, step.after
    if me.decision != was.decision and not step.is_cut_short:
        announced = [decided.value for decided in messages_sent(step, ben_or.Decided)]
        if announced != [me.decision]:
            return f"It decides {me.decision}, but announces {announced}."
    return None


def declared_quorum(noun, kind, size, phase_of_step):
    return quorum_of(
        noun,
        kind,
        ben_or.Decided,
        size=size,
        is_vote=lambda step, sent: phase_of(sent.message) == phase_of_step(step),
    )


def phase_before(step):
    return step.before.phase


def votes_once_in_a_phase(kind):
    return says_once(
        kind, about=lambda sent: sent.message.phase, says=lambda sent: sent.message.value
    )


# Flooding consensus


def values_in(messages):
    values = set()
    for sent in messages:
        is_set = isinstance(sent.message, flooding.Values)
        values.update(sent.message.values if is_set else [sent.message.value])
    return values


def values_received(step):
    kinds = (flooding.Values, flooding.Proposal, flooding.Relay)
    return values_in(sent for kind in kinds for sent in step.received(kind))


def decides_the_best_of_all_values_at_the_end(step):
    """It decides after f + 1 rounds, or when the whole timeout has passed."""
    was, me = step.before, step.after
    if me.decision == was.decision:
        return None
    protocol, values = me.protocol, values_received(step) | {me.proposal}
    if me.decision != (min(values) if protocol.decide == MINIMUM else max(values)):
        return f"It decides {me.decision} among {sorted(values)}."
    if isinstance(me, flooding.TimeoutPeer):
        is_early = step.at < protocol.timeout
    else:
        is_early = (
            len({sent.message.round for sent in step.sent_before(flooding.Values)}) <= protocol.f
        )
    return f"It decides {me.decision} too early." if is_early else None


def passes_on_every_value(step):
    """With rounds it does so in the next round, and without them at once."""
    me = step.after
    due_in = "message-delivered" if isinstance(me, flooding.TimeoutPeer) else "round-started"
    if step.kind != due_in or me.decision is not None:
        return None
    kinds = (flooding.Values, flooding.Proposal, flooding.Relay)
    passed_on = values_in(sent for kind in kinds for sent in sent_so_far(step, kind))
    if kept := (values_received(step) | {me.proposal}) - passed_on:
        return f"It has not passed on {sorted(kept)}."
    return None


def stays_out_after_a_crash(step):
    """It has missed values, so it must not decide."""
    crashed = step.history.notes[stays_out_after_a_crash]
    if step.kind == "node-crashed":
        crashed[step.node] = True
    if step.node in crashed and (step.sends or step.after.decision != step.before.decision):
        return "It takes part again after a crash."
    return None


# Oral messages


def orders_heard(step):
    """Maps each path to the first value that has come along it."""
    return {sent.message.path: sent.message.value for sent in reversed(step.received(oral.Order))}


def relays_what_it_has_heard(step):
    """A missing order counts as retreat."""
    heard = orders_heard(step) if step.sends else {}
    for report in messages_sent(step, oral.Order):
        if report.value != heard.get(report.path[:-1], RETREAT) or report.path[-1] != step.node:
            return f"It sends {report}, but has heard {heard}."
    return None


def result_of_oral_messages(me, heard, path):
    """What OM(m) gives for the general at the end of the path as the commander."""
    values = [heard.get(path, RETREAT)]
    if len(path) <= me.protocol.m:
        others = set(me.everyone) - {me.id, *path}
        values += [result_of_oral_messages(me, heard, (*path, general)) for general in others]
    return ATTACK if values.count(ATTACK) > values.count(RETREAT) else RETREAT


def obeys_the_majority(step):
    me = step.after
    if me.decision == step.before.decision:
        return None
    heard = orders_heard(step)
    if me.decision != result_of_oral_messages(me, heard, (COMMANDER,)):
        return f"It decides to {me.decision}, but has heard {heard}."
    return None


# Signed messages


def obeys_and_relays_the_orders_that_came_in_time(step):
    """It obeys the only order, or retreats. It has signed each one with at most m signatures."""
    me, order = step.after, step.message
    notes = step.history.notes[obeys_and_relays_the_orders_that_came_in_time]
    orders = notes.setdefault(step.node, {})
    if order and (len(order.chain) == me.round or not me.protocol.check_length):
        orders.setdefault(order.value, (order.chain, me.round))
    if me.decision == step.before.decision:
        return None
    if me.decision != (ATTACK if list(orders) == [ATTACK] else RETREAT):
        return f"It decides to {me.decision} with the orders {orders}."
    shown = {(sent.receiver, sent.message) for sent in step.sent_before(signed.Signed)}
    for value, (chain, number) in orders.items():
        relayed = signed.Signed(value, (*chain, me.id))
        for general in sorted(set(me.everyone) - set(relayed.chain)):
            if number <= me.protocol.m and (general, relayed) not in shown:
                return f"It has not sent {relayed} to general {general}."
    return None


STEP_CHECKS = {
    "ben-or": {
        ben_or.Peer: (
            survives_crashes("decision", "decided_in"),
            votes_once_in_a_phase(ben_or.Report),
            votes_once_in_a_phase(ben_or.Proposal),
            declared_quorum("reports", ben_or.Report, all_but_f, phase_before),
            declared_quorum("equal reports", ben_or.Report, reports_to_propose, phase_before),
            declared_quorum("proposals", ben_or.Proposal, all_but_f, phase_before),
            declared_quorum(
                "equal proposals",
                ben_or.Proposal,
                proposals_to_decide,
                lambda step: step.after.decided_in,
            ),
            proposes_the_value_of_a_majority,
            ends_a_phase_as_the_proposals_demand,
            announces_its_decision,
        )
    },
    "flooding-consensus": {
        flooding.Peer: (
            survives_crashes("proposal", "decision"),
            stays_out_after_a_crash,
            decides_the_best_of_all_values_at_the_end,
            until_it_crashes(passes_on_every_value),
        )
    },
    "byzantine-generals": {
        oral.Lieutenant: (
            until_it_crashes(relays_what_it_has_heard),
            until_it_crashes(obeys_the_majority),
        )
    },
    "signed-generals": {
        signed.Lieutenant: (until_it_crashes(obeys_and_relays_the_orders_that_came_in_time),)
    },
}
