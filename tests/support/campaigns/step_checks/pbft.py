"""The normal case, the checkpoints and the view change of Castro and Liskov's PBFT."""

from protocols.library._shared.byzantine.byzantine_replication import Client, Reply
from protocols.library.pbft.constants import CHECKPOINT, NULL
from protocols.library.pbft.recovery import (
    Checkpoint,
    Executed,
    PersistentClient,
    RecoveringReplica,
)
from protocols.library.pbft.rules import Commit, NewView, Prepare, PrePrepare, Replica, ViewChange
from tests.support.campaigns.step_checks.shared.memory import (
    except_in_restarts,
    never_falls,
    says_once,
    survives_crashes,
    until_it_crashes,
)
from tests.support.campaigns.step_checks.shared.messages import messages_sent, senders_of
from tests.support.campaigns.step_checks.shared.quorums import quorum_of, too_few


def quorum(protocol):
    return 2 * protocol.f + 1


def one_honest(protocol):
    return protocol.f + 1


def primary(step, view):
    return str(view % (3 * step.after.protocol.f + 1))


def while_it_remembers(check):
    """A replica keeps its votes in a crash only with “Go on and catch up”."""
    return until_it_crashes(check, unless=RecoveringReplica)


def checkpoint_in(proofs):
    numbers = [0]
    for proof in proofs:
        numbers += [number for number, _, op in proof if op == CHECKPOINT]
    return max(numbers)


def required_by(new_view):
    """The paper's set O: after the checkpoint, what was prepared in the latest view, or null."""
    proofs = [proof for _, proof in new_view.wanted]
    prepared = sorted(certificate for proof in proofs for certificate in proof)
    latest = {number: op for number, _, op in prepared}
    numbers = range(checkpoint_in(proofs) + 1, max(latest, default=0) + 1)
    return {number: latest.get(number, NULL) for number in numbers}


def was_assigned(step, view, number, op):
    """The primary of the view has given the operation this number, as far as the node knows."""
    if primary(step, view) == step.node:
        return op in (me.accepted.get((view, number)) for me in (step.before, step.after))
    for sent in reversed(step.received(PrePrepare)):
        if sent.message == PrePrepare(view, number, op) and sent.sender == primary(step, view):
            return True
    for sent in reversed(step.received(NewView)):
        if sent.message.view == view and required_by(sent.message).get(number) == op:
            return True
    return False


def lacks_to_be_prepared(step, view, number, op):
    if not was_assigned(step, view, number, op):
        return f"It has no PrePrepare for {op} as number {number} in view {view}."
    voters = senders_of(step, Prepare, number=number, view=view, op=op) | {step.node}
    backups = voters - {primary(step, view)}
    return too_few(backups, 2 * step.after.protocol.f, f"prepares {op} as number {number}")


def reports(message, number, op):
    return dict(enumerate(message.ops, message.first)).get(number) == op


def votes_only_in_its_view(step):
    """Only the primary assigns numbers, only backups send Prepares, and none after a ViewChange."""
    me = step.after
    for sent in step.sends:
        if isinstance(vote := sent.message, PrePrepare | Prepare | Commit):
            if not me.view == me.entered == vote.view:
                return f"It sends {vote}, but has entered view {me.entered} and wants {me.view}."
            is_primary = primary(step, vote.view) == step.node
            if isinstance(vote, Prepare if is_primary else PrePrepare):
                return f"It sends {vote}, but the primary is {primary(step, vote.view)}."
    return None


def assigns_the_next_free_number(step):
    """The number follows the checkpoint and all that the view has, and leaves no gap."""
    for assignment in messages_sent(step, PrePrepare):
        was, me = step.before, step.after
        stable, number = getattr(me, "stable", 0), assignment.number
        is_used = number <= stable or (me.view, number) in was.accepted
        if is_used or (number > stable + 1 and (me.view, number - 1) not in me.accepted):
            return f"It sends {assignment} after {was.accepted} and the checkpoint {stable}."
    return None


def prepares_only_what_the_primary_assigned(step):
    for vote in messages_sent(step, Prepare):
        if not was_assigned(step, vote.view, vote.number, vote.op):
            return f"It sends {vote}, which the primary has not assigned."
        stable = getattr(step.before, "stable", 0)
        if isinstance(step.message, PrePrepare) and vote.number <= stable:
            return f"It sends {vote}, although checkpoint {stable} is stable."
    return None


def sends_commit_only_if_prepared(step):
    for vote in messages_sent(step, Commit):
        if sentence := lacks_to_be_prepared(step, vote.view, vote.number, vote.op):
            return sentence
    return None


def commits_only_with_a_quorum(step):
    """It has prepared the operation and has 2f + 1 Commits, or f + 1 replicas report it."""
    was, me = step.before, step.after
    if not step.has_changed or was.committed == me.committed:
        return None
    for number, op in me.committed.items() - was.committed.items():
        action = f"commits {op} as number {number}"
        if number in was.committed:
            return f"It {action} in place of {was.committed[number]}."
        if isinstance(step.message, Executed):
            heard = step.received(Executed)
            senders = {sent.sender for sent in heard if reports(sent.message, number, op)}
            sentence = too_few(senders, one_honest(me.protocol), action)
        else:
            voters = senders_of(step, Commit, number=number, view=me.view, op=op) | {step.node}
            sentence = too_few(voters, quorum(me.protocol), action)
            sentence = sentence or lacks_to_be_prepared(step, me.view, number, op)
        if sentence:
            return sentence
    return None


def executes_the_committed_numbers_in_order(step):
    me, count = step.after, len(step.before.executed)
    for number, op in enumerate(me.executed[count:], count + 1):
        if number not in me.committed or op not in (me.committed[number], NULL):
            return f"It executes {op} as number {number}, but has committed {me.committed}."
    if len(me.executed) + 1 in me.committed:
        return f"It has committed number {len(me.executed) + 1}, but does not execute it."
    return None


def reports_only_what_it_has_executed(step):
    executed = step.after.executed
    for sent in step.sends:
        match sent.message:
            case Reply(op=op, result=result) if executed[result - 1 : result] != [op]:
                return f"It sends {sent.message}, but has executed {executed}."
            case Checkpoint(number=number) if number > len(executed):
                return f"It sends {sent.message}, but has executed {executed}."
    return None


def checkpoint_needs_a_quorum(step):
    """2f + 1 replicas have reached a stable checkpoint, or the new view's proofs contain it."""
    was, me = step.before, step.after
    if me.stable <= was.stable:
        return None
    if me.entered > was.entered and me.stable == checkpoint_in(dict(me.view_proof).values()):
        return None
    voters = {sent.sender for sent in step.received(Checkpoint) if has_reached_stable(step, sent)}
    if len(me.executed) >= me.stable:
        voters.add(step.node)
    return too_few(voters, quorum(me.protocol), f"takes checkpoint {me.stable} for stable")


def view_change_proves_all_it_has_prepared(step):
    """After its checkpoint, it names the latest view in which it has sent a Commit for a number."""
    for request in messages_sent(step, ViewChange):
        stable = checkpoint_in([request.prepared])
        proved = {number: (view, op) for number, view, op in request.prepared}
        for sent in step.sent_before(Commit):
            vote = sent.message
            view, op = proved.get(vote.number, (-1, ""))
            if vote.number > stable and view <= vote.view and (view, op) != (vote.view, vote.op):
                return f"It has sent {vote}, but now sends {request}."
        if request.view != step.after.view:
            return f"It sends {request}, but its view is {step.after.view}."
    return None


def leaves_its_view_only_with_a_reason(step):
    """Its timer has expired, f + 1 replicas ask for later views, or a NewView has arrived."""
    was, me = step.before, step.after
    if me.view <= was.view or isinstance(step.message, NewView):
        return None
    if step.timer == "patience" and me.view == was.view + 1:
        return None
    askers = {sent.sender for sent in step.received(ViewChange) if sent.message.view >= me.view}
    return too_few(askers, one_honest(me.protocol), f"asks for view {me.view}")


def new_view_follows_from_its_proofs(step):
    """It has 2f + 1 real ViewChanges for that view, and the replica takes over what they prove."""
    me = step.after
    if me.entered <= step.before.entered:
        return None
    is_primary = not isinstance(step.message, NewView)
    for new_view in messages_sent(step, NewView) if is_primary else [step.message]:
        proofs, required = dict(new_view.wanted), required_by(new_view)
        if sentence := too_few(proofs, quorum(me.protocol), f"enters view {me.entered}"):
            return sentence
        for asker in proofs.keys() - {step.node} if is_primary else ():
            if asker not in senders_of(step, ViewChange, view=me.entered, prepared=proofs[asker]):
                return f"It has not received the ViewChange of {asker} in {new_view}."
        if list(new_view.proposed) != list(required.values()):
            return f"The proofs in {new_view} require {required}."
        for number, op in required.items():
            if number > getattr(me, "stable", 0) and me.accepted.get((me.entered, number)) != op:
                return f"It does not take over {op} as number {number} from {new_view}."
    return None


def accepts_only_a_result_of_enough_replicas(step):
    was, me = step.before, step.after
    for op, result in me.results.items() - was.results.items() if step.has_changed else ():
        senders = senders_of(step, Reply, op=op, result=result)
        if sentence := too_few(senders, one_honest(me.protocol), f"accepts {result} for {op}"):
            return sentence
    return None


def is_for_a_new_certificate(step, sent):
    vote = sent.message
    certificate = (vote.view, vote.op)
    is_new = step.before.certificates.get(vote.number) != certificate
    return is_new and step.after.certificates.get(vote.number) == certificate


def is_for_a_new_commit(step, sent):
    vote, me = sent.message, step.after
    is_new = vote.number not in step.before.committed and vote.view == me.view
    return is_new and me.committed.get(vote.number) == vote.op


def reports_the_next_number(step, sent):
    return 0 <= len(step.before.executed) + 1 - sent.message.first < len(sent.message.ops)


def has_reached_stable(step, sent):
    return sent.message.number >= step.after.stable


def asks_for_this_view_or_later(step, sent):
    return sent.message.view >= step.after.view


def is_the_accepted_reply(step, sent):
    return (sent.message.op, sent.message.result) == (step.message.op, step.message.result)


def names_one_operation_for_a_number(kind):
    return says_once(
        kind,
        about=lambda sent: (sent.message.view, sent.message.number),
        says=lambda sent: sent.message.op,
    )


STEP_CHECKS = {
    "pbft": {
        Client: (
            quorum_of("equal replies", Reply, size=one_honest, is_vote=is_the_accepted_reply),
            accepts_only_a_result_of_enough_replicas,
        ),
        PersistentClient: (except_in_restarts(survives_crashes("asking", "results")),),
        Replica: (
            never_falls("view", "entered", "executed", except_in_crashes=True),
            while_it_remembers(names_one_operation_for_a_number(PrePrepare)),
            while_it_remembers(names_one_operation_for_a_number(Prepare)),
            while_it_remembers(names_one_operation_for_a_number(Commit)),
            quorum_of(
                "Prepares",
                Prepare,
                size=lambda protocol: 2 * protocol.f,
                is_vote=is_for_a_new_certificate,
            ),
            quorum_of("Commits", Commit, size=quorum, is_vote=is_for_a_new_commit),
            quorum_of(
                "ViewChanges", ViewChange, size=one_honest, is_vote=asks_for_this_view_or_later
            ),
            votes_only_in_its_view,
            assigns_the_next_free_number,
            prepares_only_what_the_primary_assigned,
            sends_commit_only_if_prepared,
            commits_only_with_a_quorum,
            executes_the_committed_numbers_in_order,
            reports_only_what_it_has_executed,
            while_it_remembers(view_change_proves_all_it_has_prepared),
            leaves_its_view_only_with_a_reason,
            new_view_follows_from_its_proofs,
        ),
        RecoveringReplica: (
            survives_crashes("view", "entered", "accepted", "votes", "certificates"),
            survives_crashes("committed", "executed", "wanted", "stable", "view_proof"),
            never_falls("stable"),
            quorum_of("equal reports", Executed, size=one_honest, is_vote=reports_the_next_number),
            quorum_of("Checkpoints", Checkpoint, size=quorum, is_vote=has_reached_stable),
            checkpoint_needs_a_quorum,
        ),
    },
}
