"""The two phases of Lamport's “Paxos Made Simple”, for one value and for a log."""

from protocols.library._shared.paxos.paxos_acceptors import (
    Accept,
    Accepted,
    Acceptor,
    Learner,
    Nack,
    Prepare,
    Promise,
)
from protocols.library.multi_paxos import rules as multi
from protocols.library.paxos.rules import Proposer
from tests.support.campaigns.step_checks.shared.memory import (
    never_falls,
    says_once,
    survives_crashes,
    takes_new_numbers,
)
from tests.support.campaigns.step_checks.shared.messages import has_received, ignores
from tests.support.campaigns.step_checks.shared.quorums import majority, quorum_of, tally_of


def is_in_this_ballot(step, sent):
    return sent.answers.message.ballot == step.after.ballot


def is_for_another_ballot(me, answer):
    return answer.ballot != me.ballot


def is_below_its_promise(me, request):
    return request.ballot < me.promised


def proposers_share_no_ballot(step):
    owners = step.history.notes[proposers_share_no_ballot]
    for sent in step.sending(Prepare):
        if (owner := owners.setdefault(sent.message.ballot, step.node)) != step.node:
            return f"It uses ballot {sent.message.ballot} of {owner}."
    return None


def promises_only_higher_ballots(step):
    """It promises a ballot only above all that it has promised, and stores the promise."""
    was, me = step.before, step.after
    for sent in step.sending(Promise):
        if not was.promised < step.message.ballot == sent.message.ballot == me.promised:
            return f"It sends {sent.message}; its promise was {was.promised}, and is {me.promised}."
    return None


def counted_promises(step):
    """Lists the real messages behind the promises that the proposer counts."""
    current = [sent for sent in step.received(Promise) if is_in_this_ballot(step, sent)]
    return [sent for sent in current if sent.sender in step.after.promises]


# One value


def phase_1_size(protocol):
    return protocol.acceptors // 2 + 1 if protocol.q1 == "majority" else int(protocol.q1)


def phase_2_size(protocol):
    return protocol.acceptors // 2 + 1 if protocol.q2 == "majority" else int(protocol.q2)


def promise_reports_its_vote(step):
    for sent in step.sending(Promise):
        if sent.message.accepted != step.before.accepted:
            return f"It has accepted {step.before.accepted}, but sends {sent.message}."
    return None


def accepts_unless_it_has_promised(step):
    """It accepts unless it has promised a higher ballot. The vote is stored, and is a promise."""
    was, me, accept = step.before, step.after, step.message
    if step.kind == "node-started":
        return None
    if not isinstance(accept, Accept) or accept.ballot < was.promised:
        if me.accepted != was.accepted or step.sending(Accepted):
            return f"With a promise for ballot {was.promised}, it votes after {accept}."
        return None
    votes = {(sent.message.ballot, sent.message.value) for sent in step.sending(Accepted)}
    if {me.accepted, *votes} != {(accept.ballot, accept.value)} or me.promised != accept.ballot:
        return f"After {accept}, it has the vote {me.accepted} and the promise {me.promised}."
    return None


def proposes_the_value_of_the_highest_ballot(step):
    """It needs a quorum of promises, and takes its own value only if they report none."""
    for sent in step.sending(Accept)[:1]:
        me, promises = step.after, counted_promises(step)
        promisers = sorted({promise.sender for promise in promises})
        if len(promisers) < phase_1_size(me.protocol) or sent.message.ballot != me.ballot:
            return f"It sends {sent.message} with the promises of {promisers} for {me.ballot}."
        votes = [promise.message.accepted for promise in promises if promise.message.accepted]
        if sent.message.value != (max(votes)[1] if votes else me.wish):
            return f"It sends {sent.message}, although the promises report {votes}."
    return None


def is_vote_for_the_decision(step, sent):
    return (sent.message.ballot, sent.message.value) == (step.message.ballot, step.after.decision)


# A log


def promise_reports_all_votes(step):
    for sent in step.sending(multi.Promise):
        reported = dict(sent.message.votes)
        for slot, vote in step.before.accepted.items():
            if slot >= step.message.first and reported.get(slot) != vote:
                return f"It has accepted {vote} in slot {slot}, but sends {sent.message}."
    return None


def keeps_its_promise_in_each_slot(step):
    """No vote is below a promise, and each is a promise itself. It stores the votes that it sends.

    A leader is an acceptor too, so it leads only while its own ballot is its highest promise.
    """
    was, me, message = step.before, step.after, step.message
    if me.phase != multi.IDLE and me.promised != me.ballot:
        return f"It goes on with ballot {me.ballot}, but its promise is for {me.promised}."
    for sent in step.sending(multi.Accepted):
        is_echo = (sent.message.ballot, sent.message.slot) == (message.ballot, message.slot)
        is_stored = me.accepted.get(message.slot) == (message.ballot, message.value)
        if not (is_echo and is_stored and was.promised <= message.ballot):
            return f"It answers {message} with {sent.message}, and stores {me.accepted}."
    if step.has_changed and me.accepted != was.accepted:
        for slot, vote in me.accepted.items():
            if vote != was.accepted.get(slot) and not was.promised <= vote[0] == me.promised:
                return f"It accepts {vote}; its promise was {was.promised}, and is {me.promised}."
        if was.accepted.keys() - me.accepted.keys():
            return f"Its votes go from {was.accepted} to {me.accepted}."
    return None


def leader_proposes_the_reported_commands(step):
    """In each slot that it does not know, it proposes the reported command of the highest ballot.

    It proposes only as the leader, and leaves no gap.
    """
    was, me = step.before, step.after
    if me.phase != multi.LEADING:
        return f"It proposes while it is {me.phase}." if step.sending(multi.Accept) else None
    if not step.has_changed or (was.phase == me.phase and was.asking_for == me.asking_for):
        return None
    highest = dict(was.accepted)
    for sent in counted_promises(step):
        for slot, vote in dict(sent.message.votes).items():
            highest[slot] = max(vote, highest.get(slot, vote))
    for slot in range(1, max([0, *highest, *me.asking_for]) + 1):
        if slot in me.chosen or (was.phase == me.phase and slot in was.asking_for):
            continue
        command = me.asking_for.get(slot)
        if command is None or (slot in highest and command != highest[slot][1]):
            return f"It proposes {command} in slot {slot}; the reported votes are {highest}."
    return None


def is_vote_in_this_slot(step, sent):
    return is_in_this_ballot(step, sent) and sent.answers.message.slot == step.message.slot


def counts_only_real_votes_in_each_slot(step):
    was, me = step.before, step.after
    if not step.has_changed or me.phase != multi.LEADING:
        return None
    for slot, voters in me.accepts.items():
        if was.phase == multi.LEADING and voters == was.accepts.get(slot):
            continue

        def is_vote(sent, slot=slot):
            return is_in_this_ballot(step, sent) and sent.answers.message.slot == slot

        real = {voter for voter in voters if has_received(step, multi.Accepted, voter, is_vote)}
        if len(real | {me.id}) < len(voters):
            return f"In slot {slot}, it counts {voters}, but has only the votes of {sorted(real)}."
    return None


def learns_only_chosen_commands(step):
    """A majority has accepted the command in one ballot. It executes up to the first hole."""
    if not step.has_changed:
        return None
    was, me, voters = step.before, step.after, step.history.notes[learns_only_chosen_commands]
    if me.accepted != was.accepted:
        for slot, (ballot, command) in me.accepted.items():
            voters.setdefault((slot, command), {}).setdefault(ballot, set()).add(me.id)
    if (me.chosen, me.executed) == (was.chosen, was.executed):
        return None
    for slot, command in me.chosen.items() - was.chosen.items():
        by_ballot = voters.get((slot, command), {})
        if max(map(len, by_ballot.values()), default=0) < majority(me.protocol):
            return f"It learns {command} in slot {slot}, which has only the votes {by_ballot}."
    ready = []
    while len(ready) + 1 in me.chosen:
        ready.append(me.chosen[len(ready) + 1])
    return (
        f"It knows {me.chosen}, and has executed {me.executed}." if me.executed != ready else None
    )


def claims_only_slots_that_it_knows(step):
    """It calls no other slots chosen, and leaves no others out of phase 1."""
    for sent in step.sends:
        message = sent.message
        claimed = message.first - 1 if message.kind == "Prepare" else getattr(message, "upto", 0)
        if claimed > len(step.after.executed):
            return f"It knows {step.after.chosen}, but sends {message}."
    return None


ACCEPTOR_CHECKS = (
    survives_crashes("accepted"),
    never_falls("promised"),
    promises_only_higher_ballots,
)
PROPOSER_CHECKS = (
    never_falls("ballot"),
    takes_new_numbers(Prepare, lambda prepare: prepare.ballot),
    proposers_share_no_ballot,
    tally_of(
        "promises",
        Promise,
        tally=lambda me: (me.ballot, me.promises),
        is_vote=is_in_this_ballot,
    ),
)
LEARNS_FROM_A_QUORUM = quorum_of(
    "votes", Accepted, size=phase_2_size, is_vote=is_vote_for_the_decision
)

STEP_CHECKS = {
    "paxos": {
        Acceptor: (*ACCEPTOR_CHECKS, promise_reports_its_vote, accepts_unless_it_has_promised),
        Proposer: (
            *PROPOSER_CHECKS,
            ignores(Promise, Accepted, Nack, if_old=is_for_another_ballot),
            says_once(
                Accept,
                about=lambda sent: sent.message.ballot,
                says=lambda sent: sent.message.value,
            ),
            quorum_of("promises", Promise, size=phase_1_size, is_vote=is_in_this_ballot),
            tally_of(
                "votes",
                Accepted,
                tally=lambda me: (me.ballot, me.accepts),
                is_vote=is_in_this_ballot,
            ),
            proposes_the_value_of_the_highest_ballot,
            LEARNS_FROM_A_QUORUM,
        ),
        Learner: (LEARNS_FROM_A_QUORUM,),
    },
    "multi-paxos": {
        multi.Replica: (
            *ACCEPTOR_CHECKS,
            *PROPOSER_CHECKS,
            ignores(multi.Promise, multi.Accepted, if_old=is_for_another_ballot),
            ignores(multi.Prepare, multi.Accept, multi.Heartbeat, if_old=is_below_its_promise),
            says_once(
                multi.Accept,
                about=lambda sent: (sent.message.ballot, sent.message.slot),
                says=lambda sent: sent.message.value,
            ),
            quorum_of("promises", multi.Promise, size=majority, is_vote=is_in_this_ballot),
            quorum_of("votes", multi.Accepted, size=majority, is_vote=is_vote_in_this_slot),
            counts_only_real_votes_in_each_slot,
            promise_reports_all_votes,
            keeps_its_promise_in_each_slot,
            leader_proposes_the_reported_commands,
            learns_only_chosen_commands,
            claims_only_slots_that_it_knows,
        )
    },
}
