"""The bully election, the elections in a ring, and SWIM."""

from protocols.library._shared.election import election_ring
from protocols.library.bully import rules as bully
from protocols.library.peterson_ring import rules as peterson
from protocols.library.ring_election import rules as ring
from protocols.library.swim import rules as swim
from protocols.library.swim.member_status import ALIVE, DEAD, SUSPECT
from tests.support.campaigns.step_checks.shared.memory import never_falls
from tests.support.campaigns.step_checks.shared.messages import ignores
from tests.support.campaigns.step_checks.shared.timers import timer_runs


def bully_wins_only_without_an_ok(step):
    """It asks all higher nodes, except perhaps the suspected leader, and no Ok may arrive."""
    was, me = step.before, step.after
    higher = set(me.above) - ({was.leader} if me.protocol.skips and not step.message else set())
    asked = {sent.receiver for sent in step.sending(bully.Election)}
    if asked and not step.is_cut_short and not higher <= asked <= set(me.above):
        return f"It sends its Election to {sorted(asked)}."
    if isinstance(step.message, bully.Ok) and me.electing == bully.AN_OK:
        return f"It still waits for an Ok after that of {step.sender}."
    if step.sending(bully.Coordinator) and higher and step.timer != "answer":
        return f"It announces itself without having waited for {sorted(higher)}."
    return None


def bully_follows_only_higher_nodes(step):
    was, me = step.before, step.after
    if isinstance(step.message, bully.Coordinator):
        if (me.leader == step.sender) != (step.sender in me.above):
            return f"After the announcement of {step.sender}, it follows {me.leader}."
    elif isinstance(step.message, bully.Ok) and was.electing != bully.AN_OK and step.has_changed:
        return f"It heeds an Ok of {step.sender} that it does not wait for."
    if step.sending(bully.Here) and me.leader != me.id:
        return f"It confirms that it leads, but follows {me.leader}."
    return None


def bully_takes_over_an_election(step):
    """After an Election of a lower node or a restart, it holds an election or wins at once."""
    is_asked = isinstance(step.message, bully.Election)
    if is_asked and not step.sending(bully.Ok):
        return f"It does not answer the Election of {step.sender}."
    me = step.after
    is_active = me.electing != bully.NOTHING or (me.leader == me.id and not me.above)
    if (is_asked or step.kind == "node-recovered") and not is_active:
        return "It holds no election."
    return None


def is_checking_its_leader(peer):
    return peer.protocol.checks and peer.leader in peer.above


def swim_rank(member, entry):
    """The order of updates. Without rejoining, a death overrides every incarnation."""
    status, incarnation = entry
    if status == DEAD and not member.protocol.rejoin:
        return float("inf"), 0
    return incarnation, (ALIVE, SUSPECT, DEAD).index(status)


def swim_keeps_the_newest_status(step):
    was, me = step.before, step.after
    if step.kind == "node-crashed":
        return None
    news = dict(getattr(step.message, "news", ()))
    if isinstance(step.message, swim.Rejoin):
        news = {step.sender: (ALIVE, step.message.incarnation)}
    if not news and me.view == was.view:
        return None
    for member in me.others:
        old, new = was.view.get(member, (ALIVE, 0)), me.view.get(member, (ALIVE, 0))
        heard = news.get(member, old)
        heard = old if (old[0], heard[0]) == (DEAD, SUSPECT) else heard  # only alive ends dead
        newest = max(swim_rank(me, old), swim_rank(me, heard))
        if swim_rank(me, new) < newest or (step.message and swim_rank(me, new) > newest):
            return f"It knew {member} as {old}, hears {news.get(member)}, and notes {new}."
    return None


def swim_refutes_with_a_new_incarnation(step):
    was, me = step.before, step.after
    refuted = was.incarnation if step.kind == "node-recovered" else -1
    if isinstance(step.message, swim.Reconnect):
        refuted = step.message.incarnation
    elif rumour := dict(getattr(step.message, "news", ())).get(me.id):
        refutable = (SUSPECT, DEAD) if me.protocol.rejoin else (SUSPECT,)
        if rumour.status in refutable:
            refuted = rumour.incarnation
    if me.incarnation <= refuted:
        return f"Its incarnation {me.incarnation} does not override {refuted}."
    return None


def swim_suspects_exactly_the_silent(step):
    """At the end of a period, the target is suspected unless it has answered this period's Ping."""
    was, me = step.before, step.after
    if step.timer != "period" or was.target is None:
        return None
    if me.number <= was.number:
        return f"Its next Ping has the number {me.number} again."
    has_answered = False
    for sent in step.received(swim.Ack):
        ack = sent.message
        has_answered |= (ack.asker, ack.member, ack.number) == (me.id, was.target, was.number)
    old, new = (node.view.get(was.target, (ALIVE, 0))[0] for node in (was, me))
    if old == ALIVE and new != (ALIVE if has_answered else SUSPECT):
        return f"{was.target} has {'' if has_answered else 'not '}answered, and is now {new}."
    return None


def swim_gives_suspects_time(step):
    """A suspect is declared dead after `patience` whole periods, and not later."""
    was, me = step.before, step.after
    if not step.has_changed:
        return None
    periods = step.history.notes[swim_gives_suspects_time].setdefault(me.id, {})
    for member, new in me.view.items():
        old = was.view.get(member)
        if step.timer == "period" and old and old.status == SUSPECT:
            periods[member] = periods.get(member, 0) + 1
            if (new.status == DEAD) != (periods[member] > me.protocol.patience):
                return f"{member} is {new} after {periods[member]} ends of a period as a suspect."
        elif new != old and new.status == SUSPECT:
            periods[member] = int(step.timer == "period")
        elif new != old and step.timer:
            return f"{member} was {old}, and is now {new} without a suspicion."
    return None


def ring_winner_has_seen_its_number_return(step):
    was, me = step.before, step.after
    has_won = me.leader == me.number and (was.leader, was.instance) != (me.leader, me.instance)
    if has_won and step.message is not None:
        is_candidacy = isinstance(step.message, ring.Election | ring.Probe | peterson.Number)
        if not is_candidacy or step.message.number != me.number:
            return f"It wins with {step.message}."
    return None


def ring_passes_on_only_higher_numbers(step):
    """A Probe of phase k travels 2^k steps, and is answered only there."""
    message = step.message
    if not isinstance(message, ring.Election | ring.Probe):
        return None
    for sent in step.sends:
        if (
            getattr(sent.message, "number", None) != message.number
            or sent.message.kind == "Elected"
        ):
            continue
        if int(message.number) <= int(step.after.number):
            return f"It answers {message} with {sent.message}."
        if isinstance(message, ring.Probe):
            is_at_end = message.hop == 2**message.phase
            if is_at_end != isinstance(sent.message, ring.Reply):
                return f"It answers {message} with {sent.message}."
    return None


def ring_phase_needs_both_replies(step):
    was, me = step.before, step.after
    if me.instance != was.instance or me.phase <= was.phase:
        return None
    neighbours = set()
    for sent in step.received(ring.Reply):
        reply = sent.message
        if (reply.instance, reply.number, reply.phase) == (me.instance, me.number, was.phase):
            neighbours.add(sent.sender)
    if len(neighbours) < 2:
        return f"It ends phase {was.phase} with Replies from only {sorted(neighbours)}."
    return None


def peterson_keeps_only_local_maxima(step):
    """An active node stays active with the first number of a phase if that is the highest."""
    was, me, message = step.before, step.after, step.message
    is_second = was.mode == peterson.ACTIVE and was.first is not None and step.has_changed
    if not (is_second and isinstance(message, peterson.Number) and was.instance == me.instance):
        return None
    if message.number == me.number:
        return None
    stays = was.first >= max(was.adopted, message.number)
    if stays != (me.mode == peterson.ACTIVE) or (stays and me.adopted != was.first):
        numbers = (was.adopted, was.first, message.number)
        return f"After the numbers {numbers}, it is {me.mode} with {me.adopted}."
    return None


def ignores_earlier_elections(*kinds):
    return ignores(
        election_ring.Ack, *kinds, if_old=lambda me, message: message.instance < me.instance
    )


EVERY_RING_MEMBER = (
    ring_winner_has_seen_its_number_return,
    timer_runs("ack", during=lambda me: me.unconfirmed, only_then=True),
)

STEP_CHECKS = {
    "bully": {
        bully.Peer: (
            bully_wins_only_without_an_ok,
            bully_follows_only_higher_nodes,
            bully_takes_over_an_election,
            timer_runs("answer", during=lambda me: me.electing == bully.AN_OK, only_then=True),
            timer_runs(
                "coordinator", during=lambda me: me.electing == bully.A_COORDINATOR, only_then=True
            ),
            timer_runs("check", "here", during=is_checking_its_leader),
        )
    },
    "swim": {
        swim.Member: (
            never_falls("number", "incarnation"),
            swim_keeps_the_newest_status,
            swim_refutes_with_a_new_incarnation,
            swim_suspects_exactly_the_silent,
            swim_gives_suspects_time,
        )
    },
    "ring-election": {
        ring.Member: (
            *EVERY_RING_MEMBER,
            ignores_earlier_elections(ring.Election, ring.Elected, ring.Probe, ring.Reply),
            ring_passes_on_only_higher_numbers,
            ring_phase_needs_both_replies,
        )
    },
    "peterson-ring": {
        peterson.Member: (
            *EVERY_RING_MEMBER,
            ignores_earlier_elections(peterson.Number, peterson.Elected),
            peterson_keeps_only_local_maxima,
        )
    },
}
