"""Two-phase and three-phase commit, for each of several transactions."""

from protocols.library._shared.commit.atomic_commitment import (
    ABORTED,
    COMMITTED,
    COORDINATOR,
    DONE,
    NO,
    PREPARED,
    WORKING,
    YES,
    Vote,
)
from protocols.library.three_phase_commit import rules as three
from protocols.library.three_phase_commit.states import LOST, PRE
from protocols.library.two_phase_commit import rules as two
from tests.support.campaigns.step_checks.shared.memory import never_falls, survives_crashes
from tests.support.campaigns.step_checks.shared.quorums import quorum_of
from tests.support.campaigns.step_checks.shared.timers import timer_runs


def outcome_in(message):
    """The outcome of its transaction that a message states or implies; otherwise None."""
    match message:
        case two.Decision(decision=decision):
            return COMMITTED if decision == "commit" else ABORTED
        case three.DoCommit():
            return COMMITTED
        case three.State(what=state) if state in DONE:
            return state
        case three.Abort():
            return ABORTED
        case Vote(vote=vote) if vote == NO:
            return ABORTED
    return None


def is_of_this_transaction(step, sent):
    return sent.message.instance == step.after.instance


def is_yes(step, sent):
    return sent.message.vote == YES and is_of_this_transaction(step, sent)


def senders_of(step, kind, is_wanted=is_of_this_transaction):
    return {sent.sender for sent in step.received(kind) if is_wanted(step, sent)}


def has_just_decided(step):
    was, me = step.before, step.after
    return me.state in DONE and (was.instance, was.state) != (me.instance, me.state)


def participant_count(protocol):
    return protocol.n


def log_only_grows(step):
    was, me = step.before, step.after
    if was.instance == me.instance and me.log[: len(was.log)] != was.log:
        return f"Its log {was.log} becomes {me.log}."
    return None


def all_state_the_same_outcome(step):
    """All messages and decisions of a transaction agree, also those of nodes that have left it."""
    stated = [(sent.message.instance, outcome_in(sent.message)) for sent in step.sends]
    if step.has_changed and step.after.state in DONE:
        stated.append((step.after.instance, step.after.state))
    outcomes = step.history.notes[all_state_the_same_outcome]
    for number, outcome in stated:
        if outcome and outcomes.setdefault(number, outcome) != outcome:
            return f"It says that transaction {number} is {outcome}, but it is {outcomes[number]}."
    return None


def logs_before_it_tells(step):
    """A vote, an outcome and an Ack are on disk first. Only a presumed abort needs no record."""
    me = step.after
    for sent in step.sends:
        message, record = sent.message, outcome_in(sent.message)
        if isinstance(message, Vote) and message.vote == YES:
            record = PREPARED
        elif isinstance(message, three.PreCommit | three.Ack):
            record = PRE
        elif isinstance(message, two.Ack):
            record = outcome_in(step.message)
        is_presumed = (me.id, record) == (COORDINATOR, ABORTED) and getattr(
            me.protocol, "presume", False
        )
        if record and message.instance == me.instance and record not in me.log and not is_presumed:
            return f"It sends {message} with the log {me.log}."
    return None


def never_votes_yes_after_an_abort(step):
    """That includes a transaction that it has refused while in doubt, or has left behind."""
    refused = step.history.notes[never_votes_yes_after_an_abort]
    if step.before.state == ABORTED:
        refused[step.node, step.before.instance] = True
    for sent in step.sends:
        message = sent.message
        if outcome_in(message) == ABORTED:
            refused[step.node, message.instance] = True
        elif isinstance(message, Vote) and (step.node, message.instance) in refused:
            return f"It votes yes in transaction {message.instance}, which it has aborted."
    return None


def stays_while_in_doubt(step):
    was, me = step.before, step.after
    is_in_doubt = PREPARED in was.log and set(was.log).isdisjoint(DONE)
    if is_in_doubt and me.instance != was.instance:
        return f"It leaves transaction {was.instance} in doubt."
    return None


def coordinator_needs_every_yes(step):
    me = step.after
    goes_on = step.before.state == WORKING and me.state in (PRE, COMMITTED)
    if goes_on and step.kind != "node-recovered":
        missing = set(me.others) - senders_of(step, Vote, is_yes)
        if missing:
            return f"It is {me.state} without a yes from {sorted(missing)}."
    return None


def coordinator_forgets_after_every_ack(step):
    me = step.after
    if two.END in me.log and two.END not in step.before.log:
        refusers = set()
        for sent in step.received(Vote):
            if sent.message.vote == NO and is_of_this_transaction(step, sent):
                refusers.add(sent.sender)
        if missing := set(me.others) - refusers - senders_of(step, two.Ack):
            return f"It logs the end without an Ack from {sorted(missing)}."
    return None


def prepared_participant_never_decides_alone(step):
    was, me = step.before, step.after
    if was.log[-1:] == [PREPARED] and was.instance == me.instance and has_just_decided(step):
        was_told = outcome_in(step.message) == me.state and step.message.instance == me.instance
        if not was_told:
            return f"It has voted yes, and is {me.state} without having been told so."
    return None


def restarted_node_never_decides_alone(step):
    """It learns the outcome, or aborts when all other nodes have restarted undecided too."""
    was, me = step.before, step.after
    has_restarted = was.state == LOST or step.kind == "node-recovered"
    is_undecided = was.log and set(was.log).isdisjoint(DONE)
    if not (has_restarted and is_undecided and was.instance == me.instance):
        return None
    if me.state == LOST or step.kind == "node-crashed" or outcome_in(step.message) == me.state:
        return None
    if me.state != ABORTED or senders_of(step, three.Inquiry) != set(me.others):
        return f"After a restart with the log {was.log}, it is {me.state} on its own."
    return None


def reports_its_true_state(step):
    for sent in step.sending(three.State):
        if is_of_this_transaction(step, sent) and sent.message.what != step.after.state:
            return f"It is {step.after.state}, but sends {sent.message}."
    return None


def next_state_after_takeover(own, others):
    """The termination rule. A participant without PreCommit gets it before anyone commits."""
    states = {own, *others}
    if COMMITTED in states:
        return COMMITTED
    if PRE not in states or states & {ABORTED, WORKING}:
        return ABORTED
    return PRE if PREPARED in others else COMMITTED


def follows_the_termination_rule(step):
    was, me = step.before, step.after
    reported = step.history.notes[follows_the_termination_rule].setdefault(me.id, {})
    if step.timer == "lead":
        reported.clear()
    elif isinstance(step.message, three.State) and step.message.instance == was.instance:
        reported.setdefault(step.sender, step.message.what)
    elif step.timer != "states":
        return None
    if not (has_just_decided(step) or step.sending(three.PreCommit)):
        return None
    if step.timer != "states" and len(reported) < me.protocol.n - 1:
        return f"Before its timeout, it goes on with only the states {reported}."
    if me.state != next_state_after_takeover(was.state, set(reported.values())):
        return f"It was {was.state}, learns the states {reported}, and is {me.state}."
    return None


EVERY_SITE = (
    never_falls("instance"),
    survives_crashes("other_logs"),
    log_only_grows,
    all_state_the_same_outcome,
    logs_before_it_tells,
)
EVERY_COORDINATOR = (
    quorum_of("yes votes", Vote, size=participant_count, is_vote=is_yes),
    coordinator_needs_every_yes,
    timer_runs("votes", during=lambda me: me.state == WORKING, only_then=True),
)
EVERY_PARTICIPANT = (never_votes_yes_after_an_abort, stays_while_in_doubt)

STEP_CHECKS = {
    "two-phase-commit": {
        two.Member: EVERY_SITE,
        two.Coordinator: (
            *EVERY_COORDINATOR,
            # A participant that has voted no sends no Ack, so the next check tells who must.
            quorum_of("Acks", two.Ack, size=lambda protocol: 1, is_vote=is_of_this_transaction),
            coordinator_forgets_after_every_ack,
        ),
        two.Participant: (
            *EVERY_PARTICIPANT,
            prepared_participant_never_decides_alone,
        ),
    },
    "three-phase-commit": {
        three.Leader: (
            *EVERY_SITE,
            restarted_node_never_decides_alone,
            timer_runs(
                "inquiry",
                during=lambda me: me.state == LOST and me.protocol.keep_asking,
                only_then=True,
            ),
        ),
        three.Coordinator: (
            *EVERY_COORDINATOR,
            quorum_of("Acks", three.Ack, size=participant_count, is_vote=is_of_this_transaction),
            timer_runs("acks", during=lambda me: me.state == PRE, only_then=True),
        ),
        three.Participant: (
            *EVERY_PARTICIPANT,
            # After a takeover, only the participants that lacked PreCommit confirm it.
            quorum_of("Acks", three.Ack, size=lambda protocol: 1, is_vote=is_of_this_transaction),
            reports_its_true_state,
            follows_the_termination_rule,
            timer_runs("vote", during=lambda me: me.state == WORKING, only_then=True),
            timer_runs(
                "lead",
                "states",
                "acks",
                during=lambda me: me.state in (PREPARED, PRE),
                only_then=True,
            ),
        ),
    },
}
